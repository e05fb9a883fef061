/** The few things in a scene, besides its numbers of replicas and clients, that change the layout. */
import type { Brush } from "../../canvas/brush.js";
import type { Regions, Scene } from "../../scene/scene.js";
import { islandsOf } from "../world/partitions.js";
import { boxWidthFor } from "../world/store-box.js";

const DISC_KEYS_MAX = 2;

export interface Needs {
  readonly regions?: Regions | undefined;
  /** See `Layout.order`, `Layout.board` and `Layout.axis`. */
  readonly order?: readonly number[] | undefined;
  readonly hasBoard?: boolean;
  readonly hasAxis?: boolean;
  /** True if no client but the first is drawn. */
  readonly hasLoneClient?: boolean;
  /** See `Layout.storeList`. */
  readonly hasStoreList?: boolean;
  /** The width that a store's box needs for its longest value. A layout with less gets the list too. */
  readonly storeWidth?: number;
  /** True if a harm's evidence is drawn beside two replicas. */
  readonly hasEvidence?: boolean;
  /** The number of characters in the longest alias that differs from its name. */
  readonly aliasLength?: number;
}

export function needsOf(scene: Scene, brush: Brush): Needs {
  const { regions, majorities, readTimes, leases, harm, stores } = scene;
  const hasStoreList = (stores?.keys ?? 0) > DISC_KEYS_MAX;
  const pairs = (hasStoreList ? [] : (stores?.rows ?? [])).flatMap(({ key, versions }) =>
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
    hasLoneClient: scene.clients.slice(1).every(({ isHidden }) => isHidden),
    hasStoreList,
    storeWidth: boxWidthFor(brush, pairs),
    hasAxis: leases !== undefined,
    hasEvidence: harm?.against !== undefined && harm.against.replica !== harm.wrong?.replica,
  };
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
