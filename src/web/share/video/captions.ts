/** A caption and the time range in which it is shown, in seconds of video time. */
export interface CaptionCue {
  readonly fromS: number;
  readonly toS: number;
  readonly text: string;
}

/** The minimum time that a caption stays on screen, so that it can be read. */
const MIN_CUE_DURATION_S = 1.2;

/**
 * Collects the captions of a video. Each is held for at least `MIN_CUE_DURATION_S`, and any that
 * start and end during that hold are skipped.
 */
export class CaptionTrack {
  readonly #cues: Omit<CaptionCue, 'toS'>[] = [];

  /**
   * Returns the caption to display at `timeS`, given the run's current caption `sentence`. Calls
   * must be in increasing time order.
   */
  textAt(timeS: number, sentence: string): string {
    const last = this.#cues.at(-1);
    if (last && (last.text === sentence || timeS - last.fromS < MIN_CUE_DURATION_S))
      return last.text;
    this.#cues.push({ fromS: timeS, text: sentence });
    return sentence;
  }

  /** Returns all non-empty cues, with the last cue extended to `endS`. */
  cues(endS: number): readonly CaptionCue[] {
    return this.#cues
      .map((cue, i) => ({ ...cue, toS: this.#cues[i + 1]?.fromS ?? endS }))
      .filter(({ text }) => text !== '');
  }
}

const formatVttTimestamp = (timeS: number): string =>
  // Formatting through `Date` is safe because a video is always shorter than an hour.
  new Date(Math.round(timeS * 1_000)).toISOString().slice(11, -1);

const HTML_ESCAPES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;' };

/**
 * Formats cues as a WebVTT subtitle file. `note` identifies their source and is written as a NOTE
 * block.
 */
export function formatWebVtt(cues: readonly CaptionCue[], note: string): string {
  const blocks = cues.map(
    ({ fromS, toS, text }) =>
      `${formatVttTimestamp(fromS)} --> ${formatVttTimestamp(toS)}\n${text.replace(/[&<>]/g, (char) => HTML_ESCAPES[char] ?? '')}`,
  );
  return `${['WEBVTT', `NOTE ${note.replace(/(-->|\s)+/g, ' ')}`, ...blocks].join('\n\n')}\n`;
}
