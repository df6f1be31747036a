package io.annulus.embedded;

import io.annulus.shell.CommandException;
import io.annulus.shell.command.BackupCommand;
import io.annulus.shell.command.ClientsCommand;
import io.annulus.shell.command.ClusterKeyCommand;
import io.annulus.shell.command.CommitCommand;
import io.annulus.shell.command.CountCommand;
import io.annulus.shell.command.DecommissionCommand;
import io.annulus.shell.command.DeleteCommand;
import io.annulus.shell.command.DoctorCommand;
import io.annulus.shell.command.DrainCommand;
import io.annulus.shell.command.EndpointsCommand;
import io.annulus.shell.command.ExplainCommand;
import io.annulus.shell.command.ExportCommand;
import io.annulus.shell.command.ExportVerifyCommand;
import io.annulus.shell.command.FlushCommand;
import io.annulus.shell.command.GetCommand;
import io.annulus.shell.command.HintsCommand;
import io.annulus.shell.command.HotKeysCommand;
import io.annulus.shell.command.ImportCommand;
import io.annulus.shell.command.InfoCommand;
import io.annulus.shell.command.JobCommand;
import io.annulus.shell.command.JobsCommand;
import io.annulus.shell.command.JoinCommand;
import io.annulus.shell.command.KeysCommand;
import io.annulus.shell.command.KeyspaceAlterCommand;
import io.annulus.shell.command.KeyspaceCreateCommand;
import io.annulus.shell.command.KeyspaceDropCommand;
import io.annulus.shell.command.KeyspaceSetCommand;
import io.annulus.shell.command.KeyspaceStatsCommand;
import io.annulus.shell.command.KeyspacesCommand;
import io.annulus.shell.command.LatencyCommand;
import io.annulus.shell.command.LeasesCommand;
import io.annulus.shell.command.MaintenanceCommand;
import io.annulus.shell.command.MembersCommand;
import io.annulus.shell.command.NetCommand;
import io.annulus.shell.command.OutcomeCommand;
import io.annulus.shell.command.PlanCommand;
import io.annulus.shell.command.PutCommand;
import io.annulus.shell.command.RecoverCommand;
import io.annulus.shell.command.RegionCommand;
import io.annulus.shell.command.RegionsCommand;
import io.annulus.shell.command.RemoveCommand;
import io.annulus.shell.command.RepairCommand;
import io.annulus.shell.command.ReplaceCommand;
import io.annulus.shell.command.RestoreCommand;
import io.annulus.shell.command.RingCommand;
import io.annulus.shell.command.ScrubCommand;
import io.annulus.shell.command.SnapshotCommand;
import io.annulus.shell.command.StagesCommand;
import io.annulus.shell.command.StatusCommand;
import io.annulus.shell.command.StorageCommand;
import io.annulus.shell.command.TombstonesCommand;
import io.annulus.shell.command.TopCommand;
import io.annulus.shell.command.TruncateCommand;
import io.annulus.shell.command.UpgradeCommand;
import io.annulus.shell.command.VerifyCommand;
import io.annulus.shell.command.WatchCommand;
import io.annulus.shell.command.WeightCommand;
import io.annulus.shell.osgi.NodeAction;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.karaf.shell.api.action.Command;

/** The commands of an embedded node. They are listed because a class path cannot be searched in every host. */
final class CommandTable {

    private static final String SCOPE = "kv:";

    private static final Map<String, String> ONLY_IN_KARAF = Map.of(
            "demo", "It starts Karaf instances.",
            "events", "Read the application's log instead.",
            "set", "Change the setting in the application and restart it.");

    private static final List<Class<? extends NodeAction>> ALL = List.of(
            BackupCommand.class,
            ClientsCommand.class,
            ClusterKeyCommand.class,
            CommitCommand.class,
            CountCommand.class,
            DecommissionCommand.class,
            DeleteCommand.class,
            DoctorCommand.class,
            DrainCommand.class,
            EndpointsCommand.class,
            ExplainCommand.class,
            ExportCommand.class,
            ExportVerifyCommand.class,
            FlushCommand.class,
            GetCommand.class,
            HintsCommand.class,
            HotKeysCommand.class,
            ImportCommand.class,
            InfoCommand.class,
            JobCommand.class,
            JobsCommand.class,
            JoinCommand.class,
            KeysCommand.class,
            KeyspaceAlterCommand.class,
            KeyspaceCreateCommand.class,
            KeyspaceDropCommand.class,
            KeyspaceSetCommand.class,
            KeyspaceStatsCommand.class,
            KeyspacesCommand.class,
            LatencyCommand.class,
            LeasesCommand.class,
            MaintenanceCommand.class,
            MembersCommand.class,
            NetCommand.class,
            OutcomeCommand.class,
            PlanCommand.class,
            PutCommand.class,
            RecoverCommand.class,
            RegionCommand.class,
            RegionsCommand.class,
            RemoveCommand.class,
            RepairCommand.class,
            ReplaceCommand.class,
            RestoreCommand.class,
            RingCommand.class,
            ScrubCommand.class,
            SnapshotCommand.class,
            StagesCommand.class,
            StatusCommand.class,
            StorageCommand.class,
            TombstonesCommand.class,
            TopCommand.class,
            TruncateCommand.class,
            UpgradeCommand.class,
            VerifyCommand.class,
            WatchCommand.class,
            WeightCommand.class);

    private CommandTable() {}

    /** @param typed the name, with or without its scope */
    static NodeAction create(String typed) throws CommandException, ReflectiveOperationException {
        String name = typed.startsWith(SCOPE) ? typed.substring(SCOPE.length()) : typed;
        if (ONLY_IN_KARAF.containsKey(name)) {
            throw new CommandException(SCOPE + name + " needs Karaf. " + ONLY_IN_KARAF.get(name));
        }
        return ALL.stream()
                .filter(type -> type.getAnnotation(Command.class).name().equals(name))
                .findAny()
                .orElseThrow(
                        () -> new CommandException("Command not found: " + typed + ". Run help to list the commands."))
                .getConstructor()
                .newInstance();
    }

    static void printHelp(PrintStream out) {
        out.println("Usage: java -jar " + ClientJar.NAME
                + " COMMAND [OPTIONS] [ARGUMENTS]. COMMAND --help lists the options.");
        ALL.stream()
                .map(type -> type.getAnnotation(Command.class))
                .forEach(command -> out.println(String.format(
                        Locale.ROOT,
                        "%-20s%s",
                        SCOPE + command.name(),
                        command.description().split("(?<=\\.) ")[0])));
    }
}
