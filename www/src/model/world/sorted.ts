/** Searches and samples long lists of events, which are in the order of time. */

/** Returns the number of leading items in a sorted list for which `isBefore` is true. */
export function countBefore(length: number, isBefore: (at: number) => boolean): number {
  let [low, high] = [0, length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isBefore(middle)) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}

/**
 * Returns the step n such that taking every nth of `count` items leaves at most `most`. The step is
 * a power of two, so that the sample is stable during panning.
 */
export function sampleStep(count: number, most: number): number {
  return count <= most ? 1 : 2 ** Math.ceil(Math.log2(count / most));
}
