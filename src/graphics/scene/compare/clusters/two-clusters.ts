/** Composes Aurora's cluster picture and mirrored MySQL's into one picture. */
import type { Side, TwoClustersModel } from '../../../../analysis/two-clusters/model.ts';
import { type ClusterPicture, createClusterRenderer } from '../../cluster/cluster-picture.ts';
import type { ClusterDisplay } from '../../cluster/display.ts';
import { magnifyRect } from '../../cluster/layout/magnify.ts';
import { PartCache } from '../../cluster/part-cache.ts';
import type { Part } from '../../cluster/parts.ts';
import type { DisplayItem, Rect, Scene } from '../../drawing/display-list.ts';
import { createMemo } from '../../drawing/memo.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { Picture, Viewport } from '../../drawing/picture.ts';
import { isDeepEqual } from '../../drawing/same-items.ts';
import { sceneColors } from '../../theme/scene-colors.ts';
import { type BarsLayout, drawBars, drawBarsPlayhead, layoutBars } from './bars.ts';
import { headingParts } from './headings.ts';
import { drawLabel } from './label.ts';
import { layoutMysql, layoutSides, type MysqlLayout, SIDES, type SidesLayout } from './layout.ts';
import { chainParts, drawMysqlFlights } from './mysql-chain.ts';
import { mysqlMachineParts } from './mysql-machines.ts';
import { sharedStorageParts } from './shared-storage.ts';
import { describeBoth, mysqlTargets, switchTargets, type TwoClustersTarget } from './targets.ts';

type Items = readonly DisplayItem[];
const NO_ITEMS: Items = [];

function footPart(
  { caveat }: TwoClustersModel,
  foot: Rect,
  bars: BarsLayout | null,
  nowUs: number,
): Part {
  // The bars change only when the playhead reaches a span or a commit.
  const reached = SIDES.map((side) => {
    const row = bars?.bars.rows[side];
    return (
      row &&
      [row.committedUs ?? 0, ...row.spans.map(({ fromUs }) => fromUs)].filter((us) => us <= nowUs)
        .length
    );
  });
  const draw = (pen: Pen): void => {
    if (bars) drawBars(pen, bars, nowUs);
    for (const [k, line] of caveat?.entries() ?? [])
      drawLabel(
        pen,
        `caveat-${k}`,
        line,
        { ...foot, y: foot.y + foot.h / 2 + (k - 1) * 18, h: 18 },
        { align: 'center' },
      );
  };
  return { key: 'foot', owner: 'foot', data: [bars?.bars, caveat, reached], draw };
}

/** Draws the frames of one viewport, and reuses what has not changed since the previous one. */
export class TwoClustersPainter {
  readonly #viewport: Viewport;
  readonly #sides: SidesLayout;
  readonly #renderAurora: (model: TwoClustersModel, display: ClusterDisplay) => ClusterPicture;
  readonly #bars = createMemo<BarsLayout | null>();
  readonly #still = createMemo<Items>();
  readonly #actors = createMemo<Items>();
  readonly #targets = createMemo<readonly TwoClustersTarget[]>();
  readonly #description = createMemo<string>();
  #cache: PartCache | undefined;
  #mysqlLayout: MysqlLayout | undefined;
  #shown: Scene | undefined;

  constructor(viewport: Viewport) {
    const { widthPx, heightPx, measure, isExport: isReadOnly = false } = viewport;
    this.#viewport = viewport;
    this.#sides = layoutSides(viewport);
    const { scale, bodies } = this.#sides;
    const half = { widthPx, heightPx, scale, isReadOnly, area: magnifyRect(bodies.aurora, scale) };
    const render = createClusterRenderer(measure);
    this.#renderAurora = ({ aurora }, display) =>
      render(aurora, half, { ...display, hasMenus: !isReadOnly });
  }

  #placeMysql({ mysql }: TwoClustersModel, side: Side) {
    if (this.#sides.isNarrow && side !== 'mysql') return null;
    this.#mysqlLayout ??= layoutMysql(this.#sides.bodies.mysql, mysql.zones);
    return [mysql, this.#mysqlLayout] as const;
  }

  /** Returns the same list while it is current, so that the host leaves its buttons alone. */
  #listTargets(model: TwoClustersModel, side: Side, aurora: ClusterPicture | null) {
    return this.#targets([model, side], (previous) => {
      const sides = this.#sides;
      const mysql = this.#placeMysql(model, side);
      const targets = [
        ...(sides.isNarrow ? switchTargets(sides, side) : []),
        // Half of the width is too little for an opened machine. Its menu leads to the Cluster view.
        ...(aurora?.hitTargets.filter(({ opens }) => opens === undefined) ?? []),
        ...(mysql ? mysqlTargets(...mysql) : []).map((each) => magnifyRect(each, sides.scale)),
      ];
      return previous && isDeepEqual(previous, targets) ? previous : targets;
    });
  }

  /** `side` is the one that a narrow picture shows. */
  frame(model: TwoClustersModel, side: Side, display: ClusterDisplay): Picture<TwoClustersTarget> {
    const { widthPx: width, heightPx: height, measure, isExport } = this.#viewport;
    const { isNarrow, scale, foot } = this.#sides;
    this.#cache ??= new PartCache(measure, scale, display);
    const cache = this.#cache;
    const aurora = isNarrow && side !== 'aurora' ? null : this.#renderAurora(model, display);
    const mysql = this.#placeMysql(model, side);
    const bars = this.#bars([model.bars], () => model.bars && foot && layoutBars(model.bars, foot));
    const still = this.#still([model, side], () =>
      cache.actors([
        ...headingParts(model, this.#sides, side),
        ...(aurora ? sharedStorageParts(model.aurora, aurora.layout) : []),
        ...(mysql
          ? [...mysqlMachineParts(...mysql, model.auroraOnly, !isExport), ...chainParts(...mysql)]
          : []),
        ...(foot ? [footPart(model, foot, bars, display.shownUs)] : []),
      ]),
    );
    const moving = cache.draw({
      owner: '',
      draw(pen) {
        if (mysql) drawMysqlFlights(pen, ...mysql, display.shownUs);
        if (bars?.bars.isRace) drawBarsPlayhead(pen, bars, display.shownUs);
      },
    });
    const { ground = NO_ITEMS, actors = NO_ITEMS, front = NO_ITEMS } = aurora?.scene ?? {};
    const before = this.#shown;
    this.#shown = {
      width,
      height,
      background: sceneColors(display.theme).stage,
      ground,
      actors: this.#actors([actors, still], () => actors.concat(still)),
      front: front.concat(moving),
    };
    return {
      scene: this.#shown,
      dirty: {
        ground: !isDeepEqual(before?.ground, ground),
        actors: before?.actors !== this.#shown.actors,
        front: true,
      },
      hitTargets: this.#listTargets(model, side, aurora),
      description: this.#description(
        [model, side],
        () => describeBoth(model) + (aurora ? ` On Aurora: ${aurora.description}` : ''),
      ),
      explainAt: (at) => aurora?.explainAt?.(at) ?? null,
    };
  }
}
