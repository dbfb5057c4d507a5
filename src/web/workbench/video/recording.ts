import { EncoderWatchdog } from './encoder-watchdog.ts';
import { bitrateFor, type VideoFormat } from './encoding.ts';
import { FRAMES_PER_SECOND } from './video-renderer.ts';

/** What flew past leaves traces until the next whole picture; and players go to one at once. */
const KEY_FRAME_INTERVAL_S = 1;

/** More frames than any encoder looks ahead at; each that waits takes megabytes. */
const MAX_PENDING_FRAMES = 120;

/** What a file says about itself. */
export interface VideoMetadata {
  readonly title: string;
  /** The link to what it shows. */
  readonly comment: string;
}

/** A video file that grows by what is on a canvas. What waits fails once it is stopped, or no frames come. */
export interface VideoRecording {
  /** Takes the canvas as it is now for the next frame. */
  addFrame(): Promise<void>;
  finish(): Promise<Blob>;
  cancel(): Promise<void>;
}

export async function startRecording(
  canvas: HTMLCanvasElement,
  { extension, codec }: VideoFormat,
  metadata: VideoMetadata,
  signal: AbortSignal,
): Promise<VideoRecording> {
  const { BufferTarget, CanvasSource, Mp4OutputFormat, Output, Quality, WebMOutputFormat } =
    await import('mediabunny');
  const target = new BufferTarget();
  const format = extension === 'mp4' ? new Mp4OutputFormat() : new WebMOutputFormat();
  const output = new Output({ format, target });
  const quality = new Quality({ bitrate: bitrateFor(canvas) });
  const watchdog = new EncoderWatchdog(signal);
  const source = new CanvasSource(canvas, {
    codec,
    quality,
    keyFrameInterval: KEY_FRAME_INTERVAL_S,
    onEncodedPacket: ({ timestamp }) =>
      watchdog.onFrameEncoded(Math.round(timestamp * FRAMES_PER_SECOND)),
  });
  output.addVideoTrack(source, { frameRate: FRAMES_PER_SECOND });
  // The same run gives the same file: it does not say when it was made.
  output.setMetadataTags({ ...metadata, creationTime: null });
  await output.start();
  let frame = 0;
  return {
    addFrame: async () => {
      await watchdog.guard(source.add(frame++ / FRAMES_PER_SECOND, 1 / FRAMES_PER_SECOND));
      await watchdog.waitForFrames(frame - MAX_PENDING_FRAMES);
    },
    finish: async () => {
      await watchdog.guard(output.finalize());
      watchdog.assertHasFrames();
      if (!target.buffer) throw new Error('The encoder produced an empty file.');
      return new Blob([target.buffer], { type: `video/${extension}` });
    },
    cancel: async () => {
      // What is being finished cannot be cancelled, only waited for: perhaps for ever.
      if (output.state === 'started') await output.cancel();
    },
  };
}
