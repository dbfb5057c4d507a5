/**
 * Paints the workbench's cluster diagram outside React, so that playback renders no component.
 * `FrameReader` reads the model from the player, the cluster renderer turns it into a scene, and a
 * `PictureHost` draws that.
 */

import type { AppServices } from '../../../../app/app.ts';
import type { ClusterChoices, FrameReader } from '../../../../app/cluster/frame-reader.ts';
import { displayOptionsOf } from '../../../../app/sandbox/display-options.ts';
import type { SandboxController } from '../../../../app/sandbox/sandbox-controller.ts';
import type { SandboxScreen } from '../../../../app/sandbox/sandbox-screen.ts';
import type { AppState } from '../../../../app/store/app-store.ts';
import { followsOwnStatement } from '../../../../app/store/own-statement-choice.ts';
import { deepEqual } from '../../../../base/json-values.ts';
import { areSameInputs } from '../../../../base/memoize.ts';
import type { PictureHost } from '../../../../graphics/host/picture-host.ts';
import {
  type ClusterPicture,
  createClusterRenderer,
} from '../../../../graphics/scene/cluster/cluster-picture.ts';
import type { ClusterTarget } from '../../../../graphics/scene/cluster/display.ts';
import { explainFigures } from '../../../../graphics/scene/cluster/replicas/figures.ts';
import { clusterViewportIn } from '../../../../graphics/scene/cluster/viewport.ts';
import type { Point } from '../../../../graphics/scene/drawing/display-list.ts';
import type { Picture, Viewport } from '../../../../graphics/scene/drawing/picture.ts';
import { APPLICATION_ID } from '../../../../sim/database/statements/connections.ts';
import type { MapControls } from '../../../picture/map-controls.ts';
import { createEntityNamer } from './accessible-names.ts';
import { entityTargets, messageTargetsOf } from './entity-targets.ts';
import { updateToolbar } from './toolbar.ts';

interface Preferences {
  readonly moreContrast: boolean;
  readonly isTouch: boolean;
}

/** The services' buttons need more space on a touch screen. */
const TOUCH_FOOTER_PX = 16;
const TARGET_PX = { mouse: 24, touch: 44 };
/** Screen readers repeat a focused button's name when it changes, so playback renames it rarely. */
const RENAME_INTERVAL_MS = 1_000;

function choicesOf(state: AppState, screen: SandboxScreen | null): ClusterChoices {
  const { selection, hover, focusGroup, followedTxn, opened = null } = state;
  const [{ labels }, { awaited }] = [state.settings, state.summary.status];
  const followed = { followedTxn, followsOwn: followsOwnStatement(state) };
  // The tools hide no detail.
  const marks = { hide: [], subject: screen?.subject, pickedGroup: displayOptionsOf(state).group };
  const captionMarks = { ...screen?.options, ...marks };
  return { selection, hover, focusGroup, ...followed, opened, labels, awaited, captionMarks };
}

/** The reader returns the same list for as long as it is current, so that the host leaves its buttons alone. */
function createTargetReader(
  player: AppServices['player'],
  host: PictureHost<ClusterTarget>,
  minPx: number,
) {
  let names = { key: [] as readonly unknown[], nameOf: createEntityNamer(player.view()) };
  let targetsKey: readonly unknown[] = [];
  return (picture: ClusterPicture, { view, model }: ReturnType<FrameReader['read']>) => {
    const period = Math.floor(performance.now() / RENAME_INTERVAL_MS);
    const key = [player.run(), picture.layout, player.state() === 'playing' ? period : view];
    if (!areSameInputs(key, names.key)) names = { key, nameOf: createEntityNamer(view) };
    const { nameOf } = names;
    const shown = host.hitTargets();
    if (areSameInputs(targetsKey, [model, nameOf])) return shown;
    targetsKey = [model, nameOf];
    const clientId = view.application ? APPLICATION_ID : 'clients';
    const next = entityTargets({ picture, model, minPx, clientId, nameOf });
    return deepEqual(next, shown) ? shown : next;
  };
}

/**
 * Paints at once, and then follows the player and the store in the host's current viewport. Returns
 * a function that stops.
 */
export function startPainting(
  { player, store, api, reducedMotion }: AppServices,
  sandbox: SandboxController,
  host: PictureHost<ClusterTarget>,
  reader: FrameReader,
  mapControls: MapControls,
  { isTouch, moreContrast }: Preferences,
): () => void {
  const size = host.viewport;
  const viewport = clusterViewportIn(size, 0, size.heightPx - (isTouch ? TOUCH_FOOTER_PX : 0));
  const targetsOf = createTargetReader(player, host, TARGET_PX[isTouch ? 'touch' : 'mouse']);
  const render = createClusterRenderer(size.measure);
  let choices = choicesOf(store.getState(), sandbox.state.getState().screen);
  let hasNewCaption = false;
  let frameRequest = 0;

  function draw({ theme, isExport }: Viewport): Picture<ClusterTarget> {
    const playback = { isPlaying: player.state() === 'playing', rateUs: player.rateUs() };
    const shown = isExport ? { ...choices, hover: null } : choices;
    const frame = reader.read(shown, { ...playback, nowMs: performance.now(), hasNewCaption });
    hasNewCaption = false;
    const time = { ...playback, shownUs: player.shownUs(), reducedMotion: reducedMotion() };
    const display = { ...frame.display, ...time, theme, moreContrast };
    if (isExport)
      return render(frame.model, clusterViewportIn({ ...size, isReadOnly: true }), display);
    const menus = { hasMenus: true, offersReplica: true };
    const picture = render(frame.model, viewport, { ...display, ...menus });
    mapControls.show(picture.map, host.drawing);
    const hitTargets = targetsOf(picture, frame);
    const messageTargets = () => messageTargetsOf(picture);
    // Only the tiles, the map and a replica's figures say what no button's name does.
    const explainAt = (at: Point) =>
      (frame.model.map && picture.explainAt?.(at)) ||
      explainFigures(frame.model, picture.boxes, at);
    // The buttons' names replace the picture's description.
    return { ...picture, description: '', hitTargets, messageTargets, explainAt };
  }

  function paint(): void {
    cancelAnimationFrame(frameRequest);
    frameRequest = 0;
    const before = host.hitTargets();
    host.show(draw);
    if (host.hitTargets() !== before) updateToolbar(host, choices.selection);
  }

  /** While paused, changes are coalesced into one paint per animation frame. */
  function schedulePaint(): void {
    frameRequest ||= requestAnimationFrame(paint);
  }

  function updateChoices(): void {
    const [before, now] = [choices, choicesOf(store.getState(), sandbox.state.getState().screen)];
    if (deepEqual(before, now)) return;
    choices = now;
    // The next key or click must find the new buttons.
    if (now.opened !== before.opened) paint();
    else if (player.state() !== 'playing') schedulePaint();
  }

  paint();
  const stopCaption = sandbox.state.subscribe(updateChoices);
  const stopPlayer = player.subscribe(() => (player.isPlaying() ? paint() : schedulePaint()));
  const stopStore = store.subscribe((now, before) => {
    hasNewCaption ||= now.summary !== before.summary;
    if (now.selection !== before.selection) updateToolbar(host, now.selection);
    if (now.settings.motion !== before.settings.motion) schedulePaint();
    updateChoices();
  });
  api.setDisplayList(() => {
    if (frameRequest !== 0) paint();
    return host.displayList();
  });
  return () => {
    for (const stop of [stopCaption, stopPlayer, stopStore]) stop();
    cancelAnimationFrame(frameRequest);
    frameRequest = 0;
  };
}
