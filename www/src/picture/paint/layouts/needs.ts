/** The few things in a scene, besides its numbers of replicas and clients, that change the layout. */
import type { Brush } from "../../canvas/brush.js";
import type { Regions, Scene } from "../../scene/scene.js";
import { listWidthFor } from "../store/arrange.js";
import { islandsOf } from "../world/partitions.js";
import { boxWidthFor } from "../world/store-box.js";

const DISC_KEYS_MAX = 2;
/** A phone's logs can show the commands of about this many puts. */
const FEW_KEYS = 5;
/** The `spare` lines are for the old value of a key that is being written, and for a note. */
const LIST_LINES = { least: 5, spare: 2, most: 28 };

/** The clients that get a place once the user has sent a request through any but the first. Each list is ordered by ID. */
export interface Cast {
  readonly drawn: readonly number[];
  /** The clients that the user has used. Only a ring has room for the workload's too. */
  readonly used: readonly number[];
  /** The client that was used last, which keeps a card. */
  readonly newest: number;
  /** True if a harm or the voters' counters need the banner. */
  readonly needsBanner: boolean;
}

export interface Needs {
  readonly regions?: Regions | undefined;
  /** See `Layout.order`, `Layout.board` and `Layout.axis`. */
  readonly order?: readonly number[] | undefined;
  readonly hasBoard?: boolean;
  readonly hasAxis?: boolean;
  /** The ID of the last client that is drawn. By default, all are. */
  readonly lastClient?: number;
  readonly cast?: Cast | undefined;
  /** See `Layout.storeList`. */
  readonly hasStoreList?: boolean;
  /** True if the logs can show the keys as well as the list, which must then not take their commands. */
  readonly hasFewKeys?: boolean;
  /** The lines for which the list gets room. The default is as many as it can have. */
  readonly listLines?: number;
  /** The width of the list's content. The default is as much as it can have. */
  readonly listWidth?: number | undefined;
  /** The width that a narrow list leaves over beside the layout `rows`. Only the logs get it. */
  readonly gainedWidth?: number;
  /** The width that a store's box needs for its longest value. A layout with less gets the list too. */
  readonly storeWidth?: number;
  /** True if a harm's evidence is drawn beside two replicas. */
  readonly hasEvidence?: boolean;
  /** The number of characters in the longest alias that differs from its name. */
  readonly aliasLength?: number;
}

/** The list never shrinks from its size `before`, so that the logs do not move with each write. */
export function needsOf(scene: Scene, brush: Brush, before?: Needs): Needs {
  const { regions, majorities, readTimes, leases, harm, stores } = scene;
  const hasStoreList = (stores?.keys ?? 0) > DISC_KEYS_MAX;
  const hasFewKeys = (stores?.keys ?? 0) <= FEW_KEYS;
  const pairs = (hasFewKeys ? (stores?.rows ?? []) : []).flatMap(({ key, versions }) =>
    versions.map(({ value = "" }) => ({ key, value })),
  );
  return {
    regions,
    order: orderByReach(scene),
    hasBoard: Boolean(majorities ?? readTimes?.length),
    aliasLength: Math.max(
      0,
      ...scene.replicas.map(({ name, alias = name }) => (alias === name ? 0 : alias.length)),
    ),
    lastClient: scene.clients.findLast(({ isHidden }) => !isHidden)?.id ?? 1,
    cast: castOf(scene),
    hasStoreList,
    hasFewKeys,
    listLines: hasStoreList ? Math.max(linesOf(stores), before?.listLines ?? 0) : LIST_LINES.least,
    listWidth:
      stores && Math.max(listWidthFor(brush, stores), (hasStoreList && before?.listWidth) || 0),
    storeWidth: boxWidthFor(brush, pairs),
    hasAxis: leases !== undefined,
    hasEvidence: harm?.against !== undefined && harm.against.replica !== harm.wrong?.replica,
  };
}

function castOf({ clients, harm, majorities }: Scene): Cast | undefined {
  const drawn = clients.filter(({ id, isHidden }) => id === 1 || !isHidden);
  const used = drawn.filter(({ usedAt }) => usedAt);
  const newest = used.toSorted((one, other) => (one.usedAt ?? 0) - (other.usedAt ?? 0)).at(-1);
  return (
    newest && {
      drawn: drawn.map(({ id }) => id),
      used: used.map(({ id }) => id),
      newest: newest.id,
      needsBanner: Boolean(harm ?? majorities),
    }
  );
}

function linesOf(stores: Scene["stores"]): number {
  const { keys = 0, differing = 0, down = [] } = stores ?? {};
  const further = differing + Math.min(1, down.length);
  return Math.min(LIST_LINES.most, keys + Math.max(LIST_LINES.spare, further));
}

/**
 * During a change of voters, puts the replicas that can talk side by side. The old voters are next to the
 * split, so that one outline can hold them.
 */
function orderByReach({ majorities, replicas, cuts }: Scene): number[] | undefined {
  const islands = majorities ? islandsOf(replicas.length, cuts) : [];
  const isOld = (id: number) => Number(majorities?.old.voters.includes(id));
  return islands.length > 1
    ? islands.flatMap((ids, at) =>
        ids.toSorted((a, b) => (at === 0 ? 1 : -1) * (isOld(a) - isOld(b)) || a - b),
      )
    : undefined;
}
