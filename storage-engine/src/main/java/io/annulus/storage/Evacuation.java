package io.annulus.storage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Chooses the value files whose live values are copied out next. A file is deleted only when the last SSTable that points to it has been
 * rewritten, so the copies of all chosen files must fit together. A half-evacuated file has more garbage and is chosen again first,
 * also after a restart. Pure.
 */
final class Evacuation {
    private Evacuation() {}

    /**
     * A value file with garbage.
     *
     * @param sstableBytes the size of the largest SSTable that points to it
     */
    record Candidate(long file, long sizeBytes, long liveBytes, long sstableBytes) {
        Candidate plus(Candidate other) {
            return new Candidate(
                    file, sizeBytes, liveBytes + other.liveBytes, Math.max(sstableBytes, other.sstableBytes));
        }
    }

    /**
     * Chooses the emptiest files.
     *
     * @param batchBytes limits the live bytes, unless the first file has more
     * @param workBytes limits them in any case, together with one SSTable
     */
    static Set<Long> choose(Collection<Candidate> candidates, long batchBytes, long workBytes) {
        List<Candidate> emptiestFirst = new ArrayList<>(candidates);
        emptiestFirst.sort(Comparator.comparingDouble(it -> (double) it.liveBytes / it.sizeBytes));
        Set<Long> chosen = new TreeSet<>();
        Candidate sum = new Candidate(0, 0, 0, 0);
        for (Candidate next : emptiestFirst) {
            Candidate more = sum.plus(next);
            if (more.liveBytes + more.sstableBytes <= workBytes && (chosen.isEmpty() || more.liveBytes <= batchBytes)) {
                chosen.add(next.file);
                sum = more;
            }
        }
        return chosen;
    }
}
