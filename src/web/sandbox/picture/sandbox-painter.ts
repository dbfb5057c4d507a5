import { loadWithDetails } from '../../../app/sandbox/details/load-details.ts';
import { createScreenPicture } from '../../../app/sandbox/picture.ts';
import type { SandboxController } from '../../../app/sandbox/sandbox-controller.ts';
import type { SandboxScreen } from '../../../app/sandbox/sandbox-screen.ts';
import { showsStrip } from '../../../app/sandbox/shown-state.ts';
import { createMemo } from '../../../base/memoize.ts';
import type { PictureHost } from '../../../graphics/host/picture-host.ts';
import type { ClusterTarget, ClusterViewport } from '../../../graphics/scene/cluster/display.ts';
import type { DrawnMap } from '../../../graphics/scene/cluster/map/layout.ts';
import { clusterViewportIn } from '../../../graphics/scene/cluster/viewport.ts';
import { focusMainButton } from '../../frame/bar.ts';
import type { MapControls } from '../../picture/map-controls.ts';
import type { PICTURE_CONTROLS } from './picture-controls.ts';
import type { createTrackControl } from './track-control.ts';

let pictureControls: typeof PICTURE_CONTROLS | undefined;
loadWithDetails(async () => {
  pictureControls = (await import('./picture-controls.ts')).PICTURE_CONTROLS;
});

export const loadedTween = () => pictureControls?.tweenScene;

/** Paints each of the sandbox's frames, with the controls that lie on the canvas. */
export class SandboxPainter {
  readonly #sandbox: SandboxController;
  readonly #host: PictureHost<ClusterTarget>;
  readonly #hasTrack: boolean;
  readonly #picture;
  readonly #viewportMemo = createMemo<ClusterViewport>();
  #track: ReturnType<typeof createTrackControl> | undefined;
  #map: MapControls | undefined;

  constructor(sandbox: SandboxController, host: PictureHost<ClusterTarget>, hasTrack: boolean) {
    this.#sandbox = sandbox;
    this.#host = host;
    this.#hasTrack = hasTrack;
    this.#picture = createScreenPicture(host.viewport.measure);
  }

  /** Paints until the returned function is called, except while `isLeaving`. */
  start(isLeaving: () => boolean): () => void {
    const stop = this.#sandbox.frames.subscribe(() => isLeaving() || this.#paint());
    this.#sandbox.refresh();
    return () => {
      stop();
      this.#track?.update(false);
      this.#sandbox.state.setState({ lacksMap: false });
    };
  }

  isDragged = (): boolean => !!this.#track?.isDragged();

  #addControls(): void {
    const [sandbox, host] = [this.#sandbox, this.#host];
    const cell = host.drawing.parentElement;
    if (this.#track || !pictureControls || !cell) return;
    pictureControls.addTileGrid(host.buttons);
    this.#map = new pictureControls.MapControls(sandbox.choices);
    this.#track = pictureControls.createTrackControl(cell, sandbox.playing, sandbox.refresh);
  }

  readonly #paint = (): void => {
    const state = this.#sandbox.state.getState();
    if (!state.screen || state.view) return;
    this.#addControls();
    const focused = document.activeElement;
    // The track comes with the step buttons, which a tour and some embeds leave out.
    this.#track?.update(this.#hasTrack && !state.isInTour && !showsStrip(state));
    if (focused?.isConnected === false) focusMainButton();
    this.#draw(state.screen);
  };

  #showMap({ model }: SandboxScreen, map: DrawnMap | undefined): void {
    const { state } = this.#sandbox;
    this.#map?.show(map, this.#host.drawing);
    const lacksMap = !!model.map && !map;
    if (lacksMap !== state.getState().lacksMap) state.setState({ lacksMap });
  }

  #draw(screen: SandboxScreen): void {
    const { playing, presenter, app, state } = this.#sandbox;
    const [{ player }, { isInTour, isPresenting, hidesHints }] = [playing, state.getState()];
    const time = {
      shownUs: presenter.isSeekingStep() ? screen.moment.view.timeUs : player.shownUs(),
      rateUs: player.rateUs(),
      isPlaying: player.isPlaying() || player.state() === 'stepping',
      reducedMotion: playing.reducedMotion(),
    };
    const size = this.#host.viewport;
    // The picture fits its area, so it is not magnified again by the style sheet's scaling.
    const whole = this.#viewportMemo([size, isPresenting], () =>
      clusterViewportIn({ ...size, isPresenting }),
    );
    this.#host.show((canvas) => {
      const { theme, isExport } = canvas;
      const menus = { hasMenus: !!app && !isInTour && !isExport, offersReplica: !screen.steps };
      const draw = (model: SandboxScreen['model'], viewport: ClusterViewport) => {
        const picture = this.#picture({ model, steps: screen.steps }, viewport, {
          ...time,
          ...menus,
          theme,
          hidesHints,
        });
        if (!isExport) this.#showMap(screen, picture.map);
        return picture;
      };
      return this.#track?.draw(screen.model, whole, canvas, draw) ?? draw(screen.model, whole);
    });
  }
}
