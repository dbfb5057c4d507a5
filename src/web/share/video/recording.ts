import { EncoderWatchdog } from './encoder-watchdog.ts';
import { bitrateFor, type VideoFormat } from './encoding.ts';
import { FRAMES_PER_SECOND } from './video-renderer.ts';

/**
 * Frequent video keyframes clear the compression artifacts that moving messages leave behind, and
 * make seeking fast.
 */
const KEY_FRAME_INTERVAL_S = 1;

/**
 * The maximum number of frames queued in the encoder. It exceeds any encoder's lookahead but bounds
 * memory, since each queued frame takes megabytes.
 */
const MAX_PENDING_FRAMES = 120;

/** The metadata tags written to the video file. */
export interface VideoMetadata {
  readonly title: string;
  /** The link to the run that the video shows. */
  readonly comment?: string;
}

/** Records a canvas as a video file. Pending operations reject if the export is aborted or the encoder stalls. */
export async function startRecording(
  canvas: HTMLCanvasElement,
  { extension, codec }: VideoFormat,
  metadata: VideoMetadata,
  signal: AbortSignal,
) {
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
  // Omit the creation time so that the same run always produces the same file.
  output.setMetadataTags({ ...metadata, creationTime: null });
  await output.start();
  let frame = 0;
  return {
    /** Appends the canvas's current contents as the next frame. */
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
      // An output that is finalizing cannot be canceled, and waiting for it could hang forever.
      if (output.state === 'started') await output.cancel();
    },
  };
}
