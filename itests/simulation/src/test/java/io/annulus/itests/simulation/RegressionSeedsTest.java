package io.annulus.itests.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs that once broke a promise, as {@code simulate} printed them, so that they stay the same when the drawing of runs
 * changes. Each names what was wrong.
 */
@Tag("thorough")
class RegressionSeedsTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = REGRESSIONS)
    void keepsItsWordNow(String cause, String arguments) {
        Arguments options = new Arguments(arguments.split(" "));
        RunConfig config = options.run(options.seed().orElseThrow());
        RunResult result = ClusterRun.of(config);
        assertEquals(List.of(), result.violations(), cause);
    }

    private static final String REGRESSIONS = """
            a node that restarted out of touch took its downtime for a wrong clock and held its new hints \
            | --seed 150 --nodes 3 --copies 1 --reads 1 --writes 1 --time 8774ms \
            --faults power-cut,kill,stop,pause,cut,isolate,partition,slow-link,thin-link,rough-network,slow-disk,full-disk,\
            failed-sync,clock-jump,clock-drift,disk-replaced,disk-restored,flipped-bit,misdirected-write,lost-write,\
            two-owners-corrupt,death,directory-moved,address-changed,directory-reowned,disk-rolled-back \
            --down 3 --damaged 0 --pace 600ms --storage lsm --ring still --compared 21s --clients 4 --keys 3 \
            --value-bytes 16384 --think 60ms --durability written --modes siblings,counter,set,map --sessions 0
            a version that the full log of its coordinator did not take was claimed as seen by the next \
            | --seed 55 --nodes 4 --copies 4 --reads 3 --writes 3 --time 1613ms \
            --faults stop,cut,isolate,rough-network,slow-disk,full-disk --down 3 --damaged 1 --pace 2000ms --storage lsm \
            --clients 4 --keys 3 --value-bytes 2048 --think 30ms --durability synced --modes register,siblings,lww
            the same, seen by receipts as well \
            | --seed 84 --nodes 5 --copies 3 --reads 2 --writes 2 --time 1406ms \
            --faults power-cut,kill,stop,cut,isolate,rough-network,slow-disk,full-disk --down 5 --damaged 1 --pace 600ms \
            --storage lsm --clients 3 --keys 2 --value-bytes 2048 --think 30ms --durability synced --modes register,siblings,lww
            two owners with full disks, one of them the coordinator, and the third gone: the copy of a stand-in stayed with it \
            | --seed 839119800708 --nodes 5 --copies 3 --reads 2 --writes 2 --time 9886ms \
            --faults power-cut,kill,stop,pause,cut,isolate,partition,slow-link,thin-link,rough-network,slow-disk,full-disk,\
            failed-sync,clock-jump,clock-drift,disk-replaced,disk-restored,flipped-bit,misdirected-write,lost-write,death \
            --down 2 --damaged 1 --pace 1500ms --storage lsm --clients 3 --keys 1 --value-bytes 16384 --think 30ms \
            --durability synced --modes register,siblings,lww
            no owner reachable, the coordinator killed, one owner gone: the copy that a stand-in kept for that one stayed with it \
            | --seed 341564471355 --nodes 5 --copies 3 --reads 3 --writes 1 --time 22869ms \
            --faults power-cut,kill,stop,pause,cut,isolate,partition,slow-link,thin-link,rough-network,slow-disk,full-disk,\
            failed-sync,clock-jump,clock-drift,disk-replaced,disk-restored,flipped-bit,misdirected-write,lost-write,death \
            --down 2 --damaged 1 --pace 1500ms --storage map --clients 4 --keys 1 --value-bytes 2048 --think 30ms \
            --durability synced --modes register,siblings,lww --sessions 0
            a node that had risen above a former life began with the same generation again, and stayed suspect \
            | --seed 341564470080 --nodes 3 --copies 3 --reads 2 --writes 2 --time 3469ms \
            --faults power-cut,kill,stop,pause,cut,isolate,partition,slow-link,thin-link,rough-network,slow-disk,full-disk,\
            failed-sync,clock-jump,clock-drift,disk-replaced,disk-restored,flipped-bit,misdirected-write,lost-write,death \
            --down 2 --damaged 1 --pace 300ms --storage map --clients 3 --keys 5 --value-bytes 2048 --think 200ms \
            --durability synced --modes lww --sessions 0
            a write that was found not to be applied was taken, and acknowledged, by an owner that had been given another disk \
            | --seed 900000105 --nodes 4 --copies 3 --reads 2 --writes 2 --time 3299ms \
            --faults power-cut,kill,stop,pause,cut,isolate,partition,slow-link,thin-link,rough-network,slow-disk,full-disk,\
            failed-sync,clock-jump,clock-drift,disk-replaced,disk-restored,flipped-bit,misdirected-write,lost-write,death \
            --down 2 --damaged 1 --pace 1000ms --storage lsm --clients 4 --keys 2 --value-bytes 2048 --think 200ms \
            --durability synced --modes register,siblings,lww --sessions 0
            an offer of hints was lost, and the owner did not see them for five seconds \
            | --seed 1000000399 --nodes 2 --copies 1 --reads 1 --writes 1 --time 7435ms \
            --faults cut,isolate,partition,slow-link,thin-link,rough-network --down 0 --damaged 0 --pace 600ms --storage map \
            --ring still --clients 5 --keys 2 --value-bytes 64 --think 200ms --durability synced --modes siblings --sessions 1
            a write that only a former owner held was found not to be applied, and its hints were refused for good \
            | --seed 702 --nodes 2 --copies 1 --reads 1 --writes 1 --time 14116ms \
            --faults power-cut,kill,stop,pause,cut,isolate,partition,slow-link,thin-link,rough-network,slow-disk,full-disk,\
            failed-sync,clock-jump,clock-drift,disk-replaced,disk-restored,flipped-bit,misdirected-write,lost-write,death \
            --down 2 --damaged 0 --pace 700ms --storage lsm --ring changing --clients 2 --keys 4 --value-bytes 16384 \
            --think 200ms --durability memory --modes siblings,lww,counter,set,map --sessions 0
            the same, composed by a present owner whose own disk did not take it \
            | --seed 2000382 --nodes 2 --copies 1 --reads 1 --writes 1 --time 5013ms \
            --faults power-cut,kill,stop,pause,cut,isolate,partition,slow-link,thin-link,rough-network,slow-disk,full-disk,\
            failed-sync,clock-jump,clock-drift,disk-replaced,disk-restored,flipped-bit,misdirected-write,lost-write,death \
            --down 2 --damaged 0 --pace 3000ms --storage map --ring changing --clients 4 --keys 1 --value-bytes 100000 \
            --think 400ms --durability synced --modes register,siblings,lww --sessions 0
            the checker did not allow for a power cut of an unsynced owner just after it had received a hint \
            | --seed 5258 --nodes 3 --copies 1 --reads 1 --writes 1 --time 3103ms --faults power-cut,kill,stop,pause --down 1 \
            --damaged 0 --pace 300ms --storage lsm --ring still --clients 3 --keys 4 --value-bytes 64 --think 60ms \
            --durability written --modes siblings,counter,set,map --sessions 0
            """;
}
