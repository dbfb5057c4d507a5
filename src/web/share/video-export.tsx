import { useEffect, useRef, useSyncExternalStore } from 'react';
import { formatClockTime, formatShortDuration } from '../../text/time.ts';
import { Button } from '../kit/button.tsx';
import { errorMessage } from '../kit/error-message.ts';
import type { PageServices } from '../kit/hooks/page.ts';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { useResolved } from '../kit/hooks/use-resolved.ts';
import { ExperimentProgress } from '../kit/progress.tsx';
import { downloadBlob, downloadText, exportFileName } from './export/download.ts';
import styles from './share.module.css';
import type { ExportLink } from './user-data.tsx';
import { formatWebVtt } from './video/captions.ts';
import { bitrateFor, findSupportedVideoFormat, type VideoFormat } from './video/encoding.ts';
import type { VideoExporter, VideoExportProgress } from './video/video-exporter.ts';
import { outputPixelSize } from './video/video-options.ts';
import { type VideoSpec, videoDurationS } from './video/video-renderer.ts';

interface VideoExportProps {
  readonly exporter: VideoExporter;
  readonly spec: VideoSpec;
}

/** Shows the buttons that create the video and subtitles, or the progress of the current export. */
export function VideoExportControls(props: VideoExportProps & ExportLink) {
  const { exporter, spec, link, checkbox } = props;
  const page = usePage();
  const progress = useSyncExternalStore(exporter.subscribe, exporter.progress);
  const format = useVideoFormat(spec);
  return (
    <>
      {checkbox}
      {format === null ? (
        <p className={styles['note']}>
          This browser cannot create videos here. Video export needs a recent Chrome, Edge, Firefox
          or Safari, and a page served over HTTPS or from localhost. You can still share a link or a
          picture.
        </p>
      ) : null}
      {progress ? (
        <div className={styles['progress']}>
          <ExperimentProgress unit="frame" verb="Rendering" state={progress} />
          <Button onClick={() => exporter.stop()}>Cancel</Button>
        </div>
      ) : (
        <div className={styles['actions']}>
          {format ? (
            <Button kind="primary" onClick={() => void saveVideo(page, props, format, link())}>
              Create video ({formatShortDuration(videoDurationS(spec) * 1e6)})
            </Button>
          ) : null}
          <Button onClick={() => void saveSubtitles(page, props, link())}>Save subtitles</Button>
        </div>
      )}
      <p role="status" className={progress ? styles['note'] : 'visually-hidden'}>
        {progress ? `Creating the file. ${progressAnnouncement(progress)}` : null}
      </p>
    </>
  );
}

/** Shows the video's first frame and its estimated file size. */
export function FirstFramePreview({ exporter, spec }: VideoExportProps) {
  const toast = useAppState((state) => state.toast);
  const format = useVideoFormat(spec);
  const preview = useRef<HTMLDivElement>(null);
  useEffect(() => {
    preview.current?.append(exporter.previewElement);
  }, [exporter]);
  const specKey = JSON.stringify(spec);
  const render = (isWanted: () => boolean) =>
    exporter.preview(JSON.parse(specKey), isWanted).then(
      () => specKey,
      (error: unknown) => toast(`The preview could not be rendered. ${error}`, { tone: 'problem' }),
    );
  const renderedKey = useResolved(render, [exporter, specKey]);
  return (
    <>
      <div
        ref={preview}
        className={styles['video']}
        role="img"
        aria-busy={renderedKey !== specKey}
        aria-label={`The first frame, at ${formatClockTime(spec.fromUs)}`}
      />
      {format ? <p>{sizeText(spec, format)}</p> : null}
    </>
  );
}

/** The text for screen readers changes only at each quarter, not on every frame. */
const progressAnnouncement = ({ completedCount, totalCount }: VideoExportProgress): string =>
  ['You can close this dialog while you wait.', '25% done.', '50% done.', '75% done.'][
    Math.min(3, Math.floor((4 * completedCount) / totalCount))
  ] ?? '';

function sizeText(spec: VideoSpec, { extension }: VideoFormat): string {
  const seconds = videoDurationS(spec);
  const megabytes = (seconds * bitrateFor(outputPixelSize(spec.size))) / 8e6;
  return `${seconds.toFixed(1)} s long, up to ${megabytes.toFixed(1)} MB, ${extension === 'mp4' ? 'MP4' : 'WebM'}.`;
}

/**
 * Returns a format that the browser can encode at this size, null if there is none, or undefined
 * while the check is pending.
 */
function useVideoFormat({ size }: VideoSpec): VideoFormat | null | undefined {
  return useResolved(() => findSupportedVideoFormat(outputPixelSize(size)), [size]);
}

const videoFileName = ({ player }: PageServices, { fromUs }: VideoSpec, extension: string) =>
  `${exportFileName(player.run().scenario.id, formatClockTime(fromUs))}.${extension}`;

async function saveVideo(
  page: PageServices,
  { exporter, spec }: VideoExportProps,
  format: VideoFormat,
  link: string | null,
): Promise<void> {
  const { player, store } = page;
  const run = player.run();
  const { toast } = store.getState();
  const name = videoFileName(page, spec, format.extension);
  const rangeLabel = `${formatClockTime(spec.fromUs)} to ${formatClockTime(spec.toUs)}, simulated`;
  const metadata =
    link === null
      ? { title: `Redoscope, ${rangeLabel}` }
      : { title: `${run.scenario.title}, ${rangeLabel}`, comment: link };
  try {
    const video = await exporter.exportVideo(spec, format, metadata);
    if (!video) return;
    downloadBlob(name, video);
    toast(`Video saved: ${(video.size / 1e6).toFixed(1)} MB.`);
  } catch (error) {
    toast(`The video could not be created. ${errorMessage(error)}`, { tone: 'problem' });
  }
}

async function saveSubtitles(
  page: PageServices,
  { exporter, spec }: VideoExportProps,
  link: string | null,
): Promise<void> {
  const { toast } = page.store.getState();
  const name = videoFileName(page, spec, 'vtt');
  try {
    const cues = await exporter.cues(spec);
    if (!cues) return;
    downloadText(name, formatWebVtt(cues, link ?? 'Redoscope'), 'text/vtt');
    toast('Subtitles saved.');
  } catch (error) {
    toast(`The subtitles could not be created. ${errorMessage(error)}`, { tone: 'problem' });
  }
}
