/** The state of the workbench apart from the drafts: the tests, their results, and the run that is shown. */
import words from "../../../../../src/text/en/workbench.json" with { type: "json" };
import { sentenceCase } from "../../../base/text/names.js";
import { say } from "../../../base/text/say.js";
import type { Run } from "../../report/run.js";
import { Campaign, seedPlan, statusOf } from "../judge/campaign.js";
import type { NamedTest, Settings } from "../judge/protocol.js";
import { listTests } from "../judge/workers.js";
import { type Choice, Player } from "./run/player.js";
import { type KeptTest, KeptTests } from "./task/kept.js";

/** The result of a kept test, with the code that earned it. */
interface KeptResult {
  readonly code: string;
  readonly status: ReturnType<typeof statusOf>;
}

/** The part of the state that survives a reload. */
export interface SavedWorkbench extends Pick<Player, "mode" | "choices" | "discarded"> {
  readonly campaign: Pick<Campaign, "code" | "settings" | "results"> | undefined;
  /** The code of the run that was shown. */
  readonly code: string | undefined;
  readonly justKept?: readonly [id: string, result: KeptResult][];
}

export class Workbench {
  readonly player = new Player();
  readonly kept = new KeptTests();
  campaign: Campaign | undefined;
  work: "runs" | "shrinks" | undefined;
  /** The ID of the kept test that one more press removes. */
  removing: string | undefined;
  /** True if the checklist lists the named tests that have passed. */
  showsPassed = false;

  readonly #changed: () => void;
  #allTests: NamedTest[] | undefined;
  #stop = new AbortController();
  /** The results of the tests that were kept since the last campaign. */
  readonly #justKept = new Map<string, KeptResult>();

  constructor(changed: () => void) {
    this.#changed = changed;
    this.player.addEventListener("settled", changed);
  }

  /** The named tests of the open stage, as far as they are known yet. */
  get tests(): readonly Omit<NamedTest, "stage">[] {
    const listed = this.#allTests?.filter(({ stage }) => stage === this.player.settings?.stage);
    return listed?.length ? listed : (this.campaign?.results.checklist?.rows ?? []);
  }

  /** True if the results are for the current code and settings. */
  get isCurrent(): boolean {
    const { code, settings } = this.player;
    return (
      this.campaign?.code === code &&
      JSON.stringify(this.campaign.settings) === JSON.stringify(settings)
    );
  }

  /** The campaign, if the shown run is one of its seeds. */
  get shownCampaign(): Campaign | undefined {
    const { plan, code } = this.player.recording ?? {};
    return plan?.test || plan?.play || code !== this.campaign?.code ? undefined : this.campaign;
  }

  /** The shown run, for the verdict and the report. */
  get report(): Run | undefined {
    const { recording } = this.player;
    // Findings need the random runs.
    return (
      recording &&
      (this.shownCampaign?.reportOf(recording.run, recording.plan) ?? {
        ...recording.run,
        findings: [],
      })
    );
  }

  /** The live cluster whose actions were discarded, unless a test has them. */
  get discarded(): Choice | undefined {
    const { discarded } = this.player;
    return discarded && !this.kept.has(discarded.plan, 0) ? discarded : undefined;
  }

  get saved(): SavedWorkbench {
    const { mode, choices, discarded, recording } = this.player;
    return {
      mode,
      choices,
      code: recording?.code,
      campaign: this.campaign,
      discarded,
      justKept: [...this.#justKept],
    };
  }

  restore({ mode, choices, code, campaign, discarded, justKept = [] }: SavedWorkbench): void {
    this.campaign = campaign && new Campaign(campaign.code, campaign.settings, campaign.results);
    this.player.choices = choices;
    this.player.discarded = discarded;
    for (const [id, result] of justKept) {
      this.#justKept.set(id, result);
    }
    if (choices[mode] && code !== undefined) {
      void this.player.open(choices[mode], code);
    }
  }

  /** Takes the editor's code and settings. An edit stops the cluster, whose marks no longer fit. */
  use(code: string, settings: Settings): void {
    const { player } = this;
    if (code !== player.code || settings !== player.settings) {
      [player.code, player.settings] = [code, settings];
      player.pause();
    }
    if (settings.stage && !this.#allTests) {
      this.#allTests = [];
      // If the judge can't be loaded, the first run says so.
      void listTests()
        .catch(() => [])
        .then((tests) => {
          this.#allTests = tests;
          this.#changed();
        });
    }
  }

  stop(): void {
    this.#stop.abort();
    this.player.cancel();
  }

  /** Forgets the results and the runs. */
  close(): void {
    this.stop();
    this.campaign = this.work = undefined;
    this.#justKept.clear();
    this.player.close();
  }

  /**
   * Runs all tests, and shows the first failure as soon as it is known. `present` gets the function
   * that opens that run. Returns the campaign, unless another has replaced it.
   */
  async run(
    code: string,
    settings: Settings,
    present = (show: () => Promise<unknown>) => show(),
  ): Promise<Campaign | undefined> {
    const campaign = new Campaign(code, settings);
    const kept = this.kept.of(settings.stage);
    this.campaign = campaign;
    this.showsPassed = false;
    this.#justKept.clear();
    this.#closeRun();
    await this.#working("runs", async (signal) => {
      let opening: Promise<unknown> | undefined;
      // Meanwhile the user may have opened other code, or chosen a run.
      const isWanted = () => this.campaign === campaign && !this.player.choice;
      const open = (show: () => Promise<unknown>) => {
        opening ??= isWanted() ? present(show) : undefined;
      };
      await campaign.run(kept, signal, () => {
        const { failedTest, failedSeeds, results } = campaign;
        const [failedKept, failedSeed] = [
          kept.find(({ id }) => results.kept[id] === "failed"),
          failedSeeds[0],
        ];
        if (failedTest) {
          open(() => this.showTest(failedTest, code));
        } else if (failedKept) {
          open(() => this.showKept(failedKept, code));
        } else if (failedSeed) {
          open(() => this.#showSeed(failedSeed, signal, code));
        }
        this.#changed();
      });
      if (opening && isWanted()) {
        this.work = "shrinks";
        this.#changed();
      } else if (campaign.results.tried.length > 0) {
        open(() => this.#showSeed(1, signal, code));
      }
      await opening;
    });
    return this.campaign === campaign ? campaign : undefined;
  }

  showTest({ name, claim }: Omit<NamedTest, "stage">, code?: string): Promise<boolean> {
    const plan = { stage: this.player.settings?.stage, test: name, seed: 1 };
    return this.player.open({ plan, row: { id: name, title: sentenceCase(claim) } }, code);
  }

  showKept({ id, title, plan }: KeptTest, code?: string): Promise<boolean> {
    return this.player.open({ plan, row: { id, title } }, code);
  }

  showSeed(seed: number): Promise<void> {
    // While the tests run, a seed is shown at once, without shrinking.
    return this.work === "runs"
      ? this.#showSeed(seed, AbortSignal.abort())
      : this.#working("shrinks", (signal) => this.#showSeed(seed, signal));
  }

  /** Returns a kept test's latest result, with the code that earned it. */
  resultOf({ id }: KeptTest) {
    return (
      this.#justKept.get(id) ?? {
        code: this.campaign?.code,
        status: this.campaign?.results.kept[id],
      }
    );
  }

  /** True if this code has failed a kept test of the open stage. */
  failsKept(code: string): boolean {
    return this.kept
      .of(this.player.settings?.stage)
      .map((test) => this.resultOf(test))
      .some((result) => result.status === "failed" && result.code === code);
  }

  togglePassed(): void {
    this.showsPassed = !this.showsPassed;
    this.#changed();
  }

  /** Keeps the discarded actions as a test of their stage, or forgets them. */
  settleDiscarded(keeps: boolean): void {
    const { plan, reachedUs, cursorUs = 0 } = this.player.discarded ?? {};
    if (keeps && plan?.play) {
      this.kept.keep(plan, plan.play, reachedUs ?? cursorUs);
    }
    this.player.discarded = undefined;
    this.#changed();
  }

  /** Adds the actions of the live cluster to the checklist, unless a test already covers them. */
  keep(): void {
    const { recording, endUs } = this.player;
    if (recording?.plan.play && !this.kept.has(recording.plan, endUs)) {
      const { id, plan } = this.kept.keep(recording.plan, recording.plan.play, endUs);
      // The recording may reach further than the test.
      const failsLater = recording.run.failure && recording.endUs > (plan.play?.until_us ?? 0);
      this.#justKept.set(id, {
        code: recording.code,
        status: failsLater ? "passed" : statusOf(recording.replay),
      });
    }
    this.player.pause();
  }

  /** Removes a kept test at the second call. Without an ID, it forgets the first call. */
  remove(id: string | undefined): void {
    if (id && id === this.removing) {
      // Actions that only this test had kept are not offered again.
      this.player.discarded = this.discarded;
      this.kept.remove(id);
    }
    this.removing = id === this.removing ? undefined : id;
    this.#changed();
  }

  /** Closes the shown run, whose verdict new results may contradict. The user can return to the live cluster. */
  #closeRun(): void {
    const { player } = this;
    const { play } = player.choices;
    player.choices = {};
    player.close();
    player.choices = play ? { play } : {};
  }

  async #showSeed(seed: number, signal: AbortSignal, code?: string): Promise<void> {
    const { campaign, player } = this;
    const [stop, mode, row] = [this.#stop, player.mode, player.choice?.row];
    const plan =
      (await campaign?.planOf(seed, signal)) ??
      (player.settings && seedPlan(player.settings, seed));
    // During the shrinking, the user may have chosen another seed or run.
    const isWanted = stop === this.#stop && mode === player.mode && row === player.choice?.row;
    if (plan && campaign === this.campaign && isWanted) {
      await player.open(
        { plan, row: { id: `seed ${seed}`, title: say(words.seed, { seed }) } },
        code,
      );
    }
  }

  async #working(
    kind: "runs" | "shrinks",
    work: (signal: AbortSignal) => Promise<void>,
  ): Promise<void> {
    this.stop();
    const stop = new AbortController();
    [this.#stop, this.work] = [stop, kind];
    this.#changed();
    try {
      await work(stop.signal);
    } finally {
      stop.abort();
      if (this.#stop === stop) {
        this.work = undefined;
        this.#changed();
      }
    }
  }
}
