/** Composes Aurora's cluster picture and mirrored MySQL's into one picture. */

import { sum } from 'd3-array';
import type { ClusterModel } from '../../../../analysis/cluster/model.ts';
import type { TwoClustersModel } from '../../../../analysis/compare/clusters/model.ts';
import { deepEqual } from '../../../../base/json-values.ts';
import { createMemo } from '../../../../base/memoize.ts';
import {
  type ClusterPicture,
  type ClusterRenderer,
  createClusterRenderer,
} from '../../cluster/cluster-picture.ts';
import type { ClusterDisplay } from '../../cluster/display.ts';
import { magnifyRect } from '../../cluster/layout/magnify.ts';
import { PartCache } from '../../cluster/part-cache.ts';
import type { Part } from '../../cluster/parts.ts';
import { createTruncator } from '../../cluster/values/truncate.ts';
import type { DisplayItem, Rect, Scene } from '../../drawing/display-list.ts';
import { bottom, center, clamp } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { Picture, Viewport } from '../../drawing/picture.ts';
import { sceneColors } from '../../theme/scene-colors.ts';
import { type BarsLayout, drawBars, drawBarsPlayhead, layoutBars } from './bars.ts';
import { headingParts } from './headings.ts';
import {
  isNarrowPicture,
  layoutMysql,
  layoutSides,
  type MysqlLayout,
  type NarrowView,
  type SidesLayout,
  type SidesSize,
} from './layout.ts';
import { chainParts, drawMysqlFlights } from './mysql-chain.ts';
import { mysqlMachineParts } from './mysql-machines.ts';
import { withAnswer } from './replicas/answer.ts';
import {
  bothReplicasParts,
  drawFeedFlights,
  layoutBothReplicas,
} from './replicas/both-replicas.ts';
import { drawReplicaFlights, replicaParts } from './replicas/mysql-replica.ts';
import { sharedStorageParts } from './shared-storage.ts';
import {
  bothReplicasTargets,
  describeBoth,
  forTouch,
  mysqlTargets,
  switchTargets,
  type TwoClustersTarget,
} from './targets.ts';
import { zoneCPart } from './zone-c.ts';

type Items = readonly DisplayItem[];
const NO_ITEMS: Items = [];

function footPart(
  { caveat }: TwoClustersModel,
  { hasSmallPrint }: SidesLayout,
  foot: Rect,
  bars: BarsLayout | null,
  nowUs: number,
): Part {
  // The bars change only when the playhead reaches a span or a commit.
  const reached = Object.values(bars?.bars.rows ?? {}).map(({ committedUs, spans }) =>
    sum([committedUs ?? 0, ...spans.map(({ fromUs }) => fromUs)], (us) => Number(us <= nowUs)),
  );
  const linePx = clamp(foot.h / 2, 12, 18);
  // The first line is the caveat itself, and the second only adds to it.
  const lines = caveat?.slice(0, foot.h < 20 || !hasSmallPrint ? 1 : 2) ?? [];
  // In the key's low line, the last descenders must stay inside the canvas.
  const topPx = Math.min(
    center(foot).y - (lines.length * linePx) / 2,
    bottom(foot) - lines.length * linePx - 1,
  );
  const draw = (pen: Pen): void => {
    if (bars) drawBars(pen, bars, nowUs);
    for (const [k, line] of lines.entries()) {
      const box = { ...foot, y: topPx + k * linePx, h: linePx };
      pen.labelIn(`caveat-${k}`, line, box, { align: 'center' });
    }
  };
  return { key: 'foot', owner: 'foot', data: [bars?.bars, caveat, reached], draw };
}

/** Where everything is, and the parts that have been drawn there. */
function createStage(
  viewport: Viewport & SidesSize,
  { mysql, aurora, caveat }: TwoClustersModel,
  view: NarrowView,
  display: ClusterDisplay,
) {
  const { widthPx, heightPx, measure, isExport: isReadOnly = false } = viewport;
  const sides = layoutSides(viewport, !!mysql.replica, !!caveat);
  const { scale, bodies, isNarrow } = sides;
  const shows = (each: NarrowView) => (isNarrow ? view === each : each !== 'replicas');
  const area = magnifyRect(bodies.aurora, scale);
  return {
    sides,
    view,
    hasControls: !isReadOnly,
    cache: new PartCache(measure, scale, display),
    aurora: shows('aurora') ? { widthPx, heightPx, scale, isReadOnly, area } : null,
    mysql: shows('mysql') ? layoutMysql(bodies.mysql, mysql, !!aurora.replicaOffer) : null,
    both:
      shows('replicas') && mysql.replica
        ? layoutBothReplicas(bodies.mysql, mysql.replica, mysql.zones)
        : null,
  };
}

type Stage = ReturnType<typeof createStage>;

function mysqlParts(model: TwoClustersModel, layout: MysqlLayout, stage: Stage): readonly Part[] {
  const { mysql, auroraOnly, caveat } = model;
  const { foot, hasSmallPrint } = stage.sides;
  const hasKey = hasSmallPrint && (!caveat || foot !== null);
  return [
    zoneCPart(model, layout, stage.hasControls),
    ...mysqlMachineParts(mysql, layout, hasKey, stage.hasControls),
    // Without a replica, zone C has space for that notice.
    ...chainParts(mysql, layout, mysql.replica && auroraOnly),
  ];
}

/** Draws the frames of one viewport, and reuses what has not changed since the previous one. */
export class TwoClustersPainter {
  readonly #viewport: Viewport & SidesSize;
  readonly #renderAurora: ClusterRenderer;
  readonly #stage = createMemo<Stage>();
  readonly #answered = createMemo<ClusterModel>();
  readonly #bars = createMemo<BarsLayout | null>();
  readonly #still = createMemo<Items>();
  readonly #actors = createMemo<Items>();
  readonly #targets = createMemo<readonly TwoClustersTarget[]>();
  readonly #description = createMemo<string>();
  readonly #truncatorFor = createTruncator();
  #shown: Scene | undefined;

  constructor(viewport: Viewport & SidesSize) {
    this.#viewport = viewport;
    this.#renderAurora = createClusterRenderer(viewport.measure);
  }

  #stageFor(model: TwoClustersModel, chosen: NarrowView, display: ClusterDisplay): Stage {
    const { mysql, aurora, caveat } = model;
    const view = chosen === 'replicas' && !mysql.replica ? 'mysql' : chosen;
    // A race turns from side to side, which changes nothing in a wide picture.
    const shown = isNarrowPicture(this.#viewport) ? view : 'mysql';
    const inputs = [shown, !mysql.replica, !aurora.replicaOffer, !(mysql.replica && caveat)];
    return this.#stage(inputs, () => createStage(this.#viewport, model, shown, display));
  }

  #withAnswer({ aurora, mysql, answers }: TwoClustersModel): ClusterModel {
    const [id, answer] = [mysql.replica?.server.counterpart, answers?.aurora];
    return this.#answered([aurora, id, !answer, answer?.value, answer?.isStale], () =>
      id && answer ? withAnswer(aurora, id, answer) : aurora,
    );
  }

  /** Returns the same list while it is current, so that the host leaves its buttons alone. */
  #listTargets(model: TwoClustersModel, stage: Stage, aurora: ClusterPicture | null) {
    return this.#targets([model, stage], (previous) => {
      const { sides, view, mysql, both } = stage;
      const own = mysql ? mysqlTargets(model, mysql) : both ? bothReplicasTargets(model, both) : [];
      const targets = [
        ...(sides.isNarrow ? switchTargets(sides, view) : []),
        // Half of the width is too little for an opened machine. Its menu leads to the Cluster view.
        ...(aurora?.hitTargets ?? [])
          .filter(({ opens }) => opens === undefined)
          .map((each) => (each.id === 'add:replica' ? forTouch(each) : each)),
        ...own.map((each) => magnifyRect(each, sides.scale)),
      ];
      return previous && deepEqual(previous, targets) ? previous : targets;
    });
  }

  /** `view` is what a narrow picture shows. */
  frame(
    model: TwoClustersModel,
    view: NarrowView,
    display: ClusterDisplay,
  ): Picture<TwoClustersTarget> {
    const { widthPx: width, heightPx: height } = this.#viewport;
    const { shownUs } = display;
    const stage = this.#stageFor(model, view, display);
    const { sides, cache, mysql, both, hasControls } = stage;
    cache.truncate = this.#truncatorFor(model.aurora.change);
    const { replica } = model.mysql;
    const pairedId = replica?.server.counterpart ?? null;
    const cluster = this.#withAnswer(model);
    const aurora =
      stage.aurora &&
      this.#renderAurora(cluster, stage.aurora, {
        ...display,
        hasMenus: hasControls,
        offersReplica: true,
      });
    const replicaLayout = (mysql ?? both)?.replica;
    const foot = sides.foot ?? (replica && mysql?.key);
    const bars = this.#bars([model.bars, stage], () =>
      model.bars && foot && !replica ? layoutBars(model.bars, foot) : null,
    );
    const still = this.#still([model, stage], () =>
      cache.actors([
        ...headingParts(model, sides, stage.view),
        ...(aurora ? sharedStorageParts(cluster, aurora.layout, pairedId) : []),
        ...(mysql ? mysqlParts(model, mysql, stage) : []),
        ...(both ? bothReplicasParts(cluster, model.mysql, both, hasControls) : []),
        ...(replica && replicaLayout
          ? replicaParts(replica, model, replicaLayout, hasControls)
          : []),
        ...(foot ? [footPart(model, sides, foot, bars, shownUs)] : []),
      ]),
    );
    const moving = cache.draw({
      owner: '',
      draw(pen) {
        if (mysql) drawMysqlFlights(pen, model.mysql, mysql, shownUs);
        if (both) drawFeedFlights(pen, cluster, pairedId, both, shownUs);
        if (replica && replicaLayout) drawReplicaFlights(pen, replica, replicaLayout, shownUs);
        if (bars?.bars.isRace) drawBarsPlayhead(pen, bars, shownUs);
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
        ground: !deepEqual(before?.ground, ground),
        actors: before?.actors !== this.#shown.actors,
        front: true,
      },
      hitTargets: this.#listTargets(model, stage, aurora),
      description: this.#description(
        [model, stage],
        () => describeBoth(model) + (aurora ? ` On Aurora: ${aurora.description}` : ''),
      ),
      explainAt: (at) => aurora?.explainAt?.(at) ?? null,
    };
  }
}
