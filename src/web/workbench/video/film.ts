import { nextTask } from '../../../app/clock/next-task.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import type { CanvasSurface } from '../../../graphics/render/surface.ts';
import type { DisplayItem } from '../../../graphics/scene/drawing/display.ts';
import { Pen } from '../../../graphics/scene/drawing/pen.ts';
import { wrapText } from '../../../graphics/scene/drawing/plate.ts';
import { canvasFonts } from '../../../graphics/scene/theme/fonts.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import { sceneColors } from '../../../graphics/scene/theme/shades.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { endOfInstant, type Micros } from '../../../sim/engine/time.ts';
import type { Size } from '../hooks/use-element-size.ts';
import { Captions, type Cue } from './captions.ts';
import { clusterShots, type WorkbenchDisplayOptions } from './cluster-shots.ts';
import type { Shoot, Shot } from './shots.ts';
import { createLandingFrameBuilder } from './simple-shots.ts';

export const FRAMES_A_SECOND = 60;
/** Height of a line, in sizes of its letters. */
const LINE = 1.2;

/** A shape of picture: its size in CSS pixels, and how many pixels each of them becomes. */
export interface Form extends Size {
  readonly scale: number;
}

/** What is to be filmed, and how. */
export interface FilmPlan {
  readonly fromUs: Micros;
  readonly toUs: Micros;
  readonly rateUs: Micros;
  readonly form: Form;
  readonly theme: Theme;
  /** Sentences stand in the picture. */
  readonly burnInCaptions: boolean;
  /** Six copies around a quorum, or the whole cluster. */
  readonly simple: boolean;
  readonly choice: WorkbenchDisplayOptions;
}

export const lengthS = ({ fromUs, toUs, rateUs }: Pick<FilmPlan, 'fromUs' | 'toUs' | 'rateUs'>) =>
  (toUs - fromUs) / rateUs;

export const framesOf = (plan: Pick<FilmPlan, 'fromUs' | 'toUs' | 'rateUs'>): number =>
  Math.max(1, Math.round(lengthS(plan) * FRAMES_A_SECOND));

/** A stretch of a run, frame by frame. The same plan gives the same frames on every machine. */
export class Film {
  readonly #player: RunPlayer;
  readonly #plan: FilmPlan;
  readonly #shoot: Shoot;
  readonly #captions = new Captions();
  readonly #surface: CanvasSurface;

  constructor(player: RunPlayer, plan: FilmPlan, surface: CanvasSurface) {
    this.#player = player;
    this.#plan = plan;
    this.#surface = surface;
    const { form, theme, rateUs, simple, choice } = plan;
    const setting = { size: form, theme, rateUs, measure: surface.measure };
    const { focusGroup } = choice;
    this.#shoot = simple
      ? createLandingFrameBuilder(player, focusGroup === 'all' ? null : focusGroup, setting)
      : clusterShots(player, choice, setting);
  }

  /** Puts a frame on the canvas. Frames come one after the other. */
  async show(frame: number): Promise<void> {
    const { shot, caption, shownUs } = await this.#at(frame);
    const { width, height } = this.#plan.form;
    const captionItems = this.#drawCaption(shot, this.#plan.burnInCaptions ? caption : '', shownUs);
    const { scene, dirty } = shot;
    const front = [...scene.front, ...captionItems];
    this.#surface.paint({ ...scene, width, height, front }, dirty);
  }

  /** All that is said, without painting anything. */
  async cues(): Promise<readonly Cue[]> {
    const frames = framesOf(this.#plan);
    for (let frame = 0; frame < frames; frame++) {
      if (frame % FRAMES_A_SECOND === 0) await nextTask();
      await this.#at(frame);
    }
    return this.#captions.cues(frames / FRAMES_A_SECOND);
  }

  async #at(frame: number) {
    const timeS = frame / FRAMES_A_SECOND;
    const shownUs = this.#plan.fromUs + timeS * this.#plan.rateUs;
    this.#player.seek(endOfInstant(Math.floor(shownUs)));
    await this.#player.settled();
    const fault = this.#player.fault();
    if (fault) throw fault;
    const shot = this.#shoot(shownUs, timeS);
    return { shot, caption: this.#captions.at(timeS, shot.sentence), shownUs };
  }

  /** The sentence, and which moment it is, below the picture. */
  #drawCaption({ captionY }: Shot, sentence: string, shownUs: number): readonly DisplayItem[] {
    const { theme, form } = this.#plan;
    const { width, height } = form;
    const pen = new Pen(sceneColors(theme), this.#surface.measure);
    const { text, muted, stage } = pen.colors;
    const captionBounds = { x: 0, y: captionY, w: width, h: height - captionY };
    pen.rect('words', 'frame', captionBounds, 0, { fill: stage });
    const [middle, maxWidth, clockY] = [width / 2, width - 48, height - 20];
    const { measure } = this.#surface;
    const face =
      measure(sentence, canvasFonts.countLarge.font) <= maxWidth ? 'countLarge' : 'count';
    const { font, size } = canvasFonts[face];
    const lines = wrapText(sentence, font, maxWidth, measure);
    // In the middle between the picture and the clock.
    const top = (captionY + clockY - canvasFonts.reading.size - lines.length * size * LINE) / 2;
    for (const [i, line] of lines.entries()) {
      const how = { face, fill: text, align: 'center' } as const;
      pen.text(`line ${i}`, line, middle, top + (i + 0.8) * size * LINE, how);
    }
    const clock = `${formatClockTime(shownUs)}, simulated`;
    pen.text('clock', clock, middle, clockY, { face: 'reading', fill: muted, align: 'center' });
    return pen.items;
  }
}
