import { EncoderWatch } from './encoder-watch.ts';
import { bitsASecond, type VideoFormat } from './encoding.ts';
import { FRAMES_A_SECOND } from './film.ts';

/** What flew past leaves traces until the next whole picture; and players go to one at once. */
const KEY_FRAME_EVERY_S = 1;

/** More frames than any encoder looks ahead at; each that waits takes megabytes. */
const MAX_PENDING_FRAMES = 120;

/** What a file says about itself. */
export interface FileLabel {
  readonly title: string;
  /** The link to what it shows. */
  readonly comment: string;
}

/** A video file that grows by what is on a canvas. What waits fails once it is stopped, or no frames come. */
export interface Recording {
  /** Takes the canvas as it is now for the next frame. */
  add(): Promise<void>;
  finish(): Promise<Blob>;
  cancel(): Promise<void>;
}

export async function record(
  canvas: HTMLCanvasElement,
  { ending, codec }: VideoFormat,
  about: FileLabel,
  stop: AbortSignal,
): Promise<Recording> {
  const { BufferTarget, CanvasSource, Mp4OutputFormat, Output, Quality, WebMOutputFormat } =
    await import('mediabunny');
  const target = new BufferTarget();
  const format = ending === 'mp4' ? new Mp4OutputFormat() : new WebMOutputFormat();
  const output = new Output({ format, target });
  const quality = new Quality({ bitrate: bitsASecond(canvas) });
  const watch = new EncoderWatch(stop);
  const source = new CanvasSource(canvas, {
    codec,
    quality,
    keyFrameInterval: KEY_FRAME_EVERY_S,
    onEncodedPacket: ({ timestamp }) => watch.gave(Math.round(timestamp * FRAMES_A_SECOND)),
  });
  output.addVideoTrack(source, { frameRate: FRAMES_A_SECOND });
  // The same run gives the same file: it does not say when it was made.
  output.setMetadataTags({ ...about, creationTime: null });
  await output.start();
  let frame = 0;
  return {
    add: async () => {
      await watch.during(source.add(frame++ / FRAMES_A_SECOND, 1 / FRAMES_A_SECOND));
      await watch.reaches(frame - MAX_PENDING_FRAMES);
    },
    finish: async () => {
      await watch.during(output.finalize());
      watch.expectAny();
      if (!target.buffer) throw new Error('The encoder produced an empty file.');
      return new Blob([target.buffer], { type: `video/${ending}` });
    },
    cancel: async () => {
      // What is being finished cannot be cancelled, only waited for: perhaps for ever.
      if (output.state === 'started') await output.cancel();
    },
  };
}
