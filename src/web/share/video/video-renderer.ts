import type { CanvasSurface } from '../../../graphics/render/surface.ts';
import type { DisplayItem } from '../../../graphics/scene/drawing/display-list.ts';
import { Pen } from '../../../graphics/scene/drawing/pen.ts';
import { wrapText } from '../../../graphics/scene/drawing/wrap-text.ts';
import { canvasFonts } from '../../../graphics/scene/theme/fonts.ts';
import { sceneColors } from '../../../graphics/scene/theme/scene-colors.ts';
import { createRedactor, type Redactor } from '../../../scenario/redaction/redactor.ts';
import { comparePositions, endOfInstant, type Micros } from '../../../sim/engine/time.ts';
import { formatClockTime } from '../../../text/time.ts';
import type { ElementSize } from '../../kit/hooks/use-element-size.ts';
import { type CaptionCue, CaptionTrack } from './captions.ts';
import { createFrameBuilder, type FrameSpec } from './frame-builder.ts';
import { createLatestCaptionReader } from './latest-caption.ts';
import type { OffscreenPlayer } from './offscreen-player.ts';
import { STEP_DURATION_S, stepFrameAt, type VideoStep } from './video-steps.ts';

export const FRAMES_PER_SECOND = 60;
/** The line height, as a multiple of the font size. */
const LINE_HEIGHT = 1.2;

/** A video's size in CSS pixels, and the number of output pixels per CSS pixel. */
export interface VideoSize extends ElementSize {
  readonly scale: number;
}

/** The time range, playback rate and appearance of a video. */
export interface VideoSpec extends FrameSpec {
  readonly fromUs: Micros;
  readonly toUs: Micros;
  /** If this is not empty, the video goes through these steps instead of playing the time range. */
  readonly steps?: readonly VideoStep[];
  readonly size: VideoSize;
  /** True to draw the captions into the frames. */
  readonly burnInCaptions: boolean;
  /** Without the run's link, the captions have no values of the user's. */
  readonly hasLink: boolean;
}

type Surface = Pick<CanvasSurface, 'measure' | 'paint'>;
type VideoTiming = Pick<VideoSpec, 'fromUs' | 'toUs' | 'rateUs' | 'steps'>;

export const videoDurationS = ({ fromUs, toUs, rateUs, steps }: VideoTiming): number =>
  steps?.length ? steps.length * STEP_DURATION_S : (toUs - fromUs) / rateUs;

function frameAt({ fromUs, rateUs, steps }: VideoTiming, timeS: number) {
  if (steps?.length) return stepFrameAt(steps, timeS);
  const shownUs = fromUs + timeS * rateUs;
  const at = endOfInstant(Math.floor(shownUs));
  return { at, shownUs, isPlaying: true, selection: null, headline: null };
}

export const videoFrameCount = (spec: VideoTiming): number =>
  Math.max(1, Math.round(videoDurationS(spec) * FRAMES_PER_SECOND));

/**
 * Renders a time range of a run frame by frame. The same spec produces the same frames on every
 * machine.
 */
export class VideoRenderer {
  readonly #offscreen: OffscreenPlayer;
  readonly #spec: VideoSpec;
  readonly #buildFrame: ReturnType<typeof createFrameBuilder>;
  readonly #captions = new CaptionTrack();
  readonly #redactor: Redactor;
  readonly #latestCaption: () => string;
  readonly #surface: Surface;

  constructor(offscreen: OffscreenPlayer, spec: VideoSpec, surface: Surface) {
    this.#offscreen = offscreen;
    this.#spec = spec;
    this.#surface = surface;
    const { focusGroup, opened } = spec.displayOptions;
    const { player, presenter } = offscreen;
    player.setRate(spec.rateUs);
    presenter.setOptions({
      group: focusGroup === 'all' ? null : focusGroup,
      showsPlayback: !spec.steps?.length,
    });
    presenter.opened.show(opened);
    this.#buildFrame = createFrameBuilder(offscreen, spec, surface.measure);
    this.#redactor = createRedactor(player.run(), spec.hasLink);
    this.#latestCaption = createLatestCaptionReader(player, this.#redactor);
  }

  /** Paints the given frame on the canvas. Frames must be rendered in order. */
  async renderFrame(frame: number): Promise<void> {
    const { content, caption, shownUs } = await this.#seekToFrame(frame);
    const { width, height } = this.#spec.size;
    const { scene, dirty, captionY } = content;
    const sentence = this.#spec.burnInCaptions ? caption : '';
    const front = [...scene.front, ...this.#drawCaption(captionY, sentence, shownUs)];
    this.#surface.paint({ ...scene, width, height, front }, dirty);
  }

  /** Returns the caption cues for the whole video, without painting any frames. */
  async cues(beforeFrame?: (frame: number) => Promise<void>): Promise<readonly CaptionCue[]> {
    const frames = videoFrameCount(this.#spec);
    for (let frame = 0; frame < frames; frame++) {
      await beforeFrame?.(frame);
      await this.#seekToFrame(frame);
    }
    return this.#captions.cues(frames / FRAMES_PER_SECOND);
  }

  async #seekToFrame(frame: number) {
    const timeS = frame / FRAMES_PER_SECOND;
    const { player, stepSelection } = this.#offscreen;
    const { at, shownUs, isPlaying, selection, headline } = frameAt(this.#spec, timeS);
    if (comparePositions(at, player.position()) !== 0) player.seek(at);
    await player.settled();
    const fault = player.fault();
    if (fault) throw fault;
    stepSelection.setState(selection);
    const content = this.#buildFrame(shownUs, timeS, isPlaying);
    const shown = headline ?? content.headline;
    const caption = shown === undefined ? this.#latestCaption() : this.#redactor.caption(shown);
    return { content, caption: this.#captions.textAt(timeS, caption), shownUs };
  }

  /** Returns the display items for the caption and the clock below the picture. */
  #drawCaption(captionY: number, sentence: string, shownUs: number): readonly DisplayItem[] {
    const { theme, size: videoSize } = this.#spec;
    const { width, height } = videoSize;
    const pen = new Pen(sceneColors(theme), this.#surface.measure);
    const { text, muted, stage } = pen.colors;
    const captionBounds = { x: 0, y: captionY, w: width, h: height - captionY };
    pen.rect('words', 'frame', captionBounds, 0, { fill: stage });
    const [centerX, maxWidth, clockY] = [width / 2, width - 48, height - 20];
    const { measure } = this.#surface;
    const face =
      measure(sentence, canvasFonts.countLarge.font) <= maxWidth ? 'countLarge' : 'count';
    const { font, size } = canvasFonts[face];
    const lines = wrapText(sentence, font, maxWidth, measure);
    // Center the caption vertically between the picture and the clock.
    const top =
      (captionY + clockY - canvasFonts.reading.size - lines.length * size * LINE_HEIGHT) / 2;
    for (const [i, line] of lines.entries()) {
      const style = { face, fill: text, align: 'center' } as const;
      pen.text(`line ${i}`, line, centerX, top + (i + 0.8) * size * LINE_HEIGHT, style);
    }
    const clock = `${formatClockTime(shownUs)}, simulated`;
    pen.text('clock', clock, centerX, clockY, { face: 'reading', fill: muted, align: 'center' });
    return pen.items;
  }
}
