import { followedRow } from '../../../analysis/cluster/row.ts';
import { openedGroupId } from '../../../analysis/cluster/tiles/has-tiles.ts';
import { createTileContext } from '../../../analysis/cluster/volume/drawn-request.ts';
import { withOwnRequests } from '../../../analysis/cluster/volume/own-requests.ts';
import { currentWorkload } from '../../../app/run/workload.ts';
import { viewportInWindow } from '../../../app/sandbox/picture.testkit.ts';
import { createScreenPicture } from '../../../app/sandbox/picture.ts';
import type { SandboxDriver } from '../../../app/sandbox/stepping.testkit.ts';
import type { DisplayItem } from '../../../graphics/scene/drawing/display-list.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { isBetweenNodes } from '../../../text/subject.ts';
import { EventLog } from './event-log.testkit.ts';
import type { Frame } from './frame.testkit.ts';

const VIEWPORT = viewportInWindow(1_536, 695);
/** With more contrast, what is not the caption's subject keeps its colors. */
const DISPLAY = { theme: 'light', rateUs: 500, reducedMotion: false, moreContrast: true } as const;

const flatten = (item: DisplayItem): readonly DisplayItem[] =>
  item.kind === 'sprite' ? item.items : [item];

/** An opened group chooses a request of its own. */
function drawnRequest(presenter: SandboxDriver['presenter']) {
  const screen = presenter.screen();
  const openedGroup = openedGroupId(presenter.opened.value);
  if (openedGroup === null || !screen.model.wayBack || screen.options.opened)
    return { ...screen, openedGroup: null };
  const [moment, options] = withOwnRequests(screen.moment, screen.options);
  return { openedGroup, moment, options };
}

/** Returns a function that draws the screen. It keeps its renderer, so a stale cache would show. */
export function createCamera({ player, presenter }: SandboxDriver): () => Frame {
  const render = createScreenPicture(estimateTextWidth);
  let log = new EventLog();
  return () => {
    if (player.count() < log.count) log = new EventLog();
    while (log.count < player.count()) log.read(player.eventAt(log.count + 1)!);
    const screen = presenter.screen();
    const { model } = screen;
    const { openedGroup, moment, options } = drawnRequest(presenter);
    const menus = { hasMenus: true, offersReplica: !screen.steps };
    const { scene } = render(screen, VIEWPORT, {
      ...DISPLAY,
      ...menus,
      shownUs: player.position().timeUs,
    });
    const items = [...scene.actors, ...scene.front].flatMap(flatten);
    const group =
      moment.view.groups[model.count?.group ?? model.volume?.writtenGroup ?? -1] ?? moment.group;
    const tiled = model.volume && createTileContext(moment, options);
    const workload = currentWorkload(player);
    return {
      shapes: new Map(items.map((item) => [item.id, item])),
      log,
      openedGroup,
      drawnGroup: model.openedVolume?.pickedGroup,
      row: tiled ? tiled.request.row : followedRow({ ...moment, group }, options),
      records: (tiled ?? options.keeps ?? moment).write?.logged ?? [],
      follows: options.follows,
      hasTiles: !!model.volume,
      isAboutHealing: isBetweenNodes(screen.subject),
      hasReads: !screen.steps && workload.on && workload.readPermille > 0,
      world: player.inspect((world) => world),
    };
  };
}
