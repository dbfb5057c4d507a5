/** A sentence and when it is to be read, in seconds of the video. */
export interface CaptionCue {
  readonly fromS: number;
  readonly toS: number;
  readonly text: string;
}

/** Nobody reads a sentence in less. */
const MIN_CUE_DURATION_S = 1.2;

/** Sentences as they can be read: one that would be gone too soon is passed over. */
export class CaptionTrack {
  readonly #cues: CaptionCue[] = [];

  /** What is read at a time, given what is true then. Times only grow. */
  textAt(timeS: number, sentence: string): string {
    const last = this.#cues.at(-1);
    if (
      last === undefined ||
      (last.text !== sentence && timeS - last.fromS >= MIN_CUE_DURATION_S)
    ) {
      if (last !== undefined) this.#cues[this.#cues.length - 1] = { ...last, toS: timeS };
      this.#cues.push({ fromS: timeS, toS: timeS, text: sentence });
      return sentence;
    }
    return last.text;
  }

  /** All of them, the last one up to the end. */
  cues(endS: number): readonly CaptionCue[] {
    return this.#cues
      .map((cue, i) => (i === this.#cues.length - 1 ? { ...cue, toS: endS } : cue))
      .filter(({ text }) => text !== '');
  }
}

const formatVttTimestamp = (timeS: number): string =>
  // An hour has 3.6 million milliseconds, and a video never as many.
  new Date(Math.round(timeS * 1_000)).toISOString().slice(11, -1);

const HTML_ESCAPES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;' };

/** Subtitles as a WebVTT file. `note`: where they come from. */
export function formatWebVtt(cues: readonly CaptionCue[], note: string): string {
  const blocks = cues.map(
    ({ fromS, toS, text }) =>
      `${formatVttTimestamp(fromS)} --> ${formatVttTimestamp(toS)}\n${text.replace(/[&<>]/g, (char) => HTML_ESCAPES[char] ?? '')}`,
  );
  return `${['WEBVTT', `NOTE ${note.replace(/(-->|\s)+/g, ' ')}`, ...blocks].join('\n\n')}\n`;
}
