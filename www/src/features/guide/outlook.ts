/** Looks ahead through a stretch that is about to play, so that its words and its stamp can wait for the picture. */
import type { View } from "../../../pkg/raftarium.js";
import type { Controller } from "../../model/controller.js";
import { harmIn } from "../../model/describe/find-harm.js";
import { goOn } from "../../model/world/copies.js";
import { SLOT_US, Traffic } from "./pace.js";

/** Returns the kind of harm that the stage will show at `endUs`, if any. */
export function stampAt({ time }: Controller, endUs: number): string | undefined {
  let kind: string | undefined;
  time.scout((world) => {
    goOn(world, endUs);
    kind = harmIn(world, world.view())?.kind;
  });
  return kind;
}

/**
 * Returns the time of the last change that a text about the moment `endUs` could mention. From then on,
 * messages only travel and timers only run. Returns `undefined` if nothing else changes at all.
 */
export function lastChangeUs({ time }: Controller, endUs: number): number | undefined {
  let changedUs: number | undefined;
  time.scout((world) => {
    const traffic = new Traffic();
    const look = () => {
      traffic.see(world.messages());
      return JSON.stringify([traffic.count, outline(world.view())]);
    };
    let seen = look();
    for (let us = world.nowUs; us < endUs;) {
      const { events } = world;
      us = Math.min(endUs, us + SLOT_US);
      goOn(world, us);
      const now = world.events === events ? seen : look();
      if (now !== seen) {
        [seen, changedUs] = [now, us];
      }
    }
  });
  return changedUs;
}

function outline({ replicas, cuts, clients }: View) {
  return [
    cuts,
    clients.map(({ current }) => current?.operation),
    replicas.map((replica) => {
      const { status, role, term, voted_for, log, durable_index, last_applied } = replica;
      return [status, role, term, voted_for, log, durable_index, last_applied];
    }),
  ];
}
