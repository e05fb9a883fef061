/**
 * Draws the table of logs, with a row for each replica and a column for each index, so that
 * differences between logs are visible. In a large cluster, replicas share rows.
 */
import type { Brush } from "../../canvas/brush.js";
import { evidenceOf } from "../../scene/harm.js";
import { lastIndexOf, lastTermOf, summaryOf } from "../../scene/logs.js";
import type { LogsSummary } from "../../scene/scene.js";
import { watchedIn } from "../../scene/subject.js";
import type { Show } from "../backdrop.js";
import { isLit, type Picture } from "../drawing.js";
import { HEADER, type LogsPlan, orderOf, type Rect } from "../layout.js";
import { FOLLOWING } from "../look.js";
import { spellsTerm } from "./cells.js";
import { planColumns } from "./columns.js";
import { commandRuler } from "./command-room.js";
import { LogGrid } from "./grid.js";
import { drawIndices, drawLogLegend, drawSkipLegend, drawTitle } from "./headings.js";
import { drawLogMap, placeMap } from "./map.js";
import { roomInFooter } from "./overwrites.js";
import { drawOwnRow, ownRow } from "./own-row.js";
import { skippedAtEnd } from "./row-label.js";
import { drawEndTag, drawRowOutline, roomForTags, rowMark } from "./row-shortfall.js";
import { RowSharing, type SharedRow } from "./rows.js";
import { drawSharedRow, drawSharingHint, sharedRow } from "./shared-row.js";
import { CalmPanes, type Heads } from "./window.js";

/** The number of the latest entries that keep their commands, even if older entries must be folded away. */
const LATEST = { usual: 5, besideList: 2 };

export class LogTable {
  readonly #panes = new CalmPanes();
  readonly #sharing = new RowSharing();

  /** Draws the parts of the table that have changed, and returns the positions of the entries. */
  draw(brush: Brush, plan: LogsPlan, picture: Picture, show: Show): LogGrid {
    const { scene, look } = picture;
    const summary = summaryOf(scene);
    const heads = headsOf(picture, summary);
    const grid = this.#arrange(brush, plan, picture, heads, summary);
    const { title, footer } = plan;
    const columns = JSON.stringify([grid.rows[0]?.columns, grid.folds.map(({ x }) => x)]);
    // Empty logs have nothing to explain, and neither has a cell that says “term 1”.
    const isEmpty = grid.last === 0;
    const explainsCommits = !isEmpty && scene.replicas.some(({ log }) => log?.commit !== undefined);
    const explainsTerms = !look.hidesTerms && hasBareTerms(plan, grid);
    if (title && grid.map) {
      // The map has taken the legend's place.
      show("title", title, [explainsCommits, explainsTerms], () =>
        drawLogLegend(brush, title, explainsCommits, explainsTerms),
      );
    } else if (title) {
      show("title", title, explainsTerms, () => drawTitle(brush, title, explainsTerms));
    }
    const saysEmpty = isEmpty && scene.replicas.every(({ log }) => log);
    show("indices", { ...plan.area, h: HEADER }, [columns, heads.named, saysEmpty], () =>
      drawIndices(brush, plan, grid, heads.named, saysEmpty),
    );
    for (let place = 0; place < plan.rows; place += 1) {
      const [row, box] = [grid.rows[place], rowBox(plan, place)];
      const members = row?.ids.flatMap((id) => scene.replicas[id - 1] ?? []) ?? [];
      // A row that begins with its disc needs no tint to show whose it is.
      const isTinted = picture.layout.kind !== "rows" && members.some(({ id }) => isLit(look, id));
      const mark = rowMark(brush, members, picture);
      const showRow = (content: unknown, draw: () => void) =>
        show(`log ${place}`, box, [columns, isTinted, mark, content], () => {
          if (mark?.isOutlined) {
            drawRowOutline(brush, { ...box, w: box.w - plan.storeWidth }, mark);
          }
          if (isTinted) {
            const inset = mark?.isOutlined ? 2 : 1;
            brush
              .box(box.x - 2, box.y + inset, box.w + 4 - 2 * inset, box.h - 2 * inset, 6)
              .fill(brush.theme.accent.tint);
          }
          draw();
          if (row && mark && plan.label !== "above") {
            drawEndTag(brush, row.strip, mark);
          }
        });
      if (row && members[0] && members.length === 1) {
        const content = ownRow(members[0], row, grid, picture);
        showRow(content, () => drawOwnRow(brush, plan, row, content, mark));
      } else if (row) {
        const content = sharedRow(members, row, grid, look);
        showRow(content, () => drawSharedRow(brush, row, content));
      } else {
        showRow(place - grid.rows.length, () =>
          drawSharingHint(brush, box, place - grid.rows.length),
        );
      }
    }
    const { map, panes, last } = grid;
    const tagWidth = roomInFooter(brush, { ...picture, grid });
    const besideTag = (box: Rect) => ({ ...box, w: box.w - tagWidth });
    if (footer && isStamped(plan, picture)) {
      show("footer", footer, "", () => {});
    } else if (footer && map) {
      show("footer", footer, [summary, panes, last, heads.commit], () =>
        drawLogMap(brush, map, summary, grid, heads.commit),
      );
    } else if (
      footer &&
      plan.label !== "above" &&
      scene.replicas.some(({ log }) => skippedAtEnd(log) > 0)
    ) {
      show("footer", footer, ["skipped", tagWidth], () => drawSkipLegend(brush, besideTag(footer)));
    } else if (footer) {
      show("footer", footer, [explainsCommits, explainsTerms, tagWidth], () =>
        drawLogLegend(brush, besideTag(footer), explainsCommits, explainsTerms && !title),
      );
    }
    return grid;
  }

  /** Chooses the entries that get a column, and the replicas that share a row. */
  #arrange(
    brush: Brush,
    plan: LogsPlan,
    picture: Picture,
    heads: Heads,
    newest: LogsSummary,
  ): LogGrid {
    const { scene, look, layout } = picture;
    const { window = FOLLOWING, playing = false } = look;
    const { replicas } = scene;
    const highestTerm = Math.max(0, ...replicas.map((replica) => lastTermOf(replica) ?? 0));
    const termWidth = Math.ceil(brush.font("center", 700).width(String(highestTerm)));
    const needs = {
      last: heads.last,
      named: heads.selected === undefined ? heads.named : [heads.selected, ...heads.named],
      conflict: plan.isNarrow ? undefined : (heads.differ?.first ?? heads.cut),
      latest: latestIn(plan, picture),
      // A caption may speak of any entry.
      keepsAll: Boolean(look.hasCaption) && !plan.isNarrow,
      termWidth,
      measure: plan.shared ? undefined : commandRuler(brush, plan, replicas, termWidth),
      tagWidth: roomForTags(brush, plan, picture),
      window,
    };
    const { columns, folds, panes } = planColumns(plan, needs, (count, fitting) =>
      this.#panes.choose(
        plan.isNarrow ? singleRange(heads) : heads,
        count,
        window,
        playing,
        fitting,
      ),
    );
    const crowd = {
      replicas,
      newest,
      watched: watchedIn(look.inspected),
      room: plan.rows,
      row: window.row,
    };
    const shared: SharedRow[] = plan.shared
      ? this.#sharing.rows({ ...crowd, nowMs: playing ? performance.now() : undefined })
      : orderOf(layout).map((id) => ({ sharing: "alone", ids: [id], head: id }));
    const rows = shared.map((row, place) => {
      const box = rowBox(plan, place);
      const w = box.w - plan.labelWidth - plan.storeWidth;
      return {
        ...row,
        box,
        columns,
        strip: { x: box.x + plan.labelWidth, y: box.y + plan.cellTop, w, h: plan.cellHeight },
      };
    });
    const rowsAway = plan.shared ? this.#sharing.away : 0;
    const isPartial =
      folds.length > 0 || rowsAway > 0 || window.first !== undefined || window.zoom !== 1;
    const map =
      isPartial && layout.style.logs.hasMap && !isStamped(plan, picture)
        ? placeMap(plan)
        : undefined;
    return new LogGrid(rows, panes, heads.last, { folds, rowsAway, map });
  }
}

/** True if a cell shows its term as a bare digit, which the title or the legend must explain. */
export function hasBareTerms({ cellHeight: h }: LogsPlan, { rows }: LogGrid): boolean {
  return (rows[0]?.columns ?? []).some(({ w, isWorded }) => !isWorded || !spellsTerm({ w, h }));
}

/** True if the stamp of a harm takes the place of the legend and the map. */
function isStamped({ footer }: LogsPlan, { scene, layout }: Picture): boolean {
  return scene.harm !== undefined && layout.banner === footer;
}

function rowBox({ area, rowHeight }: LogsPlan, place: number): Rect {
  return { ...area, y: area.y + HEADER + place * rowHeight, h: rowHeight };
}

/** Returns the number of the latest entries whose commands matter more than the columns of older ones. */
function latestIn(plan: LogsPlan, { scene, layout, look }: Picture): number {
  // The end of a long log moves too fast to be read.
  if (look.prefersEntries || scene.replicas.some(({ log }) => log && !log.entries)) {
    return 0;
  }
  if (plan.isNarrow) {
    return LATEST.besideList;
  }
  // A lesson may speak of any entry, and has no map that leads to it.
  return layout.style.logs.hasMap ? LATEST.usual : 0;
}

/** Keeps only the entries around the one that matters most, or else the newest. */
function singleRange({ last, selected, named }: Heads): Heads {
  const end = Math.min(last, (selected ?? named[0] ?? last) + 1);
  return { last: end, commit: end, differ: undefined, selected: undefined, named: [], ends: [] };
}

function headsOf({ scene, look }: Picture, { differ }: LogsSummary): Heads {
  const { replicas, harm, overwrites } = scene;
  const named = [
    ...(harm ? evidenceOf(harm).flatMap(({ index }) => index ?? []) : []),
    ...((look.marks ?? look.spotlight)?.cells() ?? []),
  ];
  return {
    last: Math.max(lastIndexOf(scene), ...named),
    commit: Math.max(0, ...replicas.map(({ log }) => log?.commit ?? 0)),
    differ,
    named,
    selected: look.inspected?.kind === "entry" ? look.inspected.index : undefined,
    cut: overwrites?.at(-1)?.first,
    ends: replicas
      .filter(({ status, standing }) => status === "running" && standing !== "outsider")
      .map(({ log }) => log?.last ?? 0),
  };
}
