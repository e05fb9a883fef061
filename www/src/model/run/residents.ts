/**
 * Limits the memory that the worlds on a page share. Visible worlds and the few most recently
 * visible ones stay in memory. The others are freed, and are replayed when they become visible or
 * receive a call.
 */

/**
 * The maximum number of worlds that stay in memory while out of view. A busy world with its history
 * may take a hundred megabytes.
 */
const UNSEEN_MAX = 8;

export interface Resident {
  readonly inSight: boolean;
  /** True if a request is waiting for an answer. Such worlds are freed last. */
  readonly awaited: boolean;
  /** Frees the world's memory. */
  suspend(): void;
}

/** The sessions that have a world in memory, with the most recently seen one last. */
const residents = new Set<Resident>();

/**
 * Marks a session as most recently seen, and frees surplus invisible worlds. Call this when a world
 * starts or its visibility changes.
 */
export function settle(resident: Resident): void {
  residents.delete(resident);
  residents.add(resident);
  const unseen = [...residents].filter(({ inSight }) => !inSight);
  const inOrder = [
    ...unseen.filter(({ awaited }) => !awaited),
    ...unseen.filter(({ awaited }) => awaited),
  ];
  for (const one of inOrder.slice(0, Math.max(0, unseen.length - UNSEEN_MAX))) {
    residents.delete(one);
    one.suspend();
  }
}

/** Removes a session whose world is gone. */
export function leave(resident: Resident): void {
  residents.delete(resident);
}
