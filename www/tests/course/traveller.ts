/** A cluster in Node.js that resolves tests as the element does, and keeps what it copies and saves. */
import { partsIn } from "../../src/app/element/options.js";
import type { Embedding } from "../../src/base/text/snippets.js";
import { Embeddings } from "../../src/cluster/captions/embeddings.js";
import { Work } from "../../src/cluster/captions/work.js";
import { shownGraded } from "../../src/cluster/controls/graded.js";
import { type ScorePart, testResolver } from "../../src/features/course/resolver.js";
import type { WorldSource } from "../../src/model/world/running-world.js";
import { expect } from "../cluster.js";
import { Laboratory } from "../laboratory/model.js";

export const SITE = "https://example.org/";

export class Traveller extends Laboratory {
  /** The last text that was copied or saved. */
  carried: string | undefined;

  /** Opens a source in a new cluster, as in another browser. */
  static async at(source: WorldSource, seed?: number, part: ScorePart = "implied") {
    const traveller = new Traveller();
    const { controller } = traveller;
    controller.host.resolve = testResolver(controller, () => part);
    controller.platform.copy = async (link) => Boolean(traveller.#carry(link));
    controller.platform.download = (name, _type, text) => traveller.#carry(String(text)) && name;
    controller.set({ linkBase: SITE });
    controller.pause();
    controller.wanted.open({ source: "{}" }, 1);
    controller.open(source, seed);
    await traveller.arrive();
    return traveller;
  }

  /** Opens the code of “Embed” as its tag does. */
  static embedded({ link, scenario, lesson, attributes = {} }: Embedding) {
    const source = lesson ? JSON.stringify({ recording: link, ...lesson }) : (scenario ?? link);
    const part = partsIn(attributes.parts, "all").has("score") ? "named" : "absent";
    return Traveller.at(source, attributes.seed ? Number(attributes.seed) : undefined, part);
  }

  get run() {
    return this.controller.session.world();
  }

  get embeddings(): Embeddings {
    return new Embeddings(this.controller, this.run, Work.of(this.controller).current);
  }

  /** The things that make the run what it is, whatever its moment. */
  get kind() {
    const { title, by_hand = false, test, story } = this.run.scenario;
    const hasScore = this.controller.state.opening?.graded !== undefined;
    return { title, by_hand, test, story, hasScore, seed: this.run.seed };
  }

  /** All that a way must keep, unless it names it. */
  get seen() {
    const { interventions = [] } = this.simulation.recording();
    return {
      ...this.kind,
      now: this.run.now,
      digest: this.digest,
      readersActions: interventions.filter(({ by_test }) => !by_test).length,
      score: shownGraded(this.controller.state)?.final_totals,
    };
  }

  /** Waits for the wanted run, and for its moment. */
  async arrive(): Promise<void> {
    const { controller } = this;
    await expect.poll(() => controller.wanted.isPending, { intervals: [10] }).toBe(false);
    controller.pause();
    this.awaitSeek();
  }

  seekTo(us: number): void {
    this.goTo(us);
    this.awaitSeek();
  }

  #carry(text: string): string {
    this.carried = text;
    return text;
  }

  [Symbol.dispose](): void {
    this.controller.session.detach();
  }
}
