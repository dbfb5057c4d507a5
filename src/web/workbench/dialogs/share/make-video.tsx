import { useEffect, useRef, useState, useSyncExternalStore } from 'react';
import { formatShortDuration } from '../../../../graphics/scene/drawing/amount-words.ts';
import { formatClockTime } from '../../../../sim/aurora/narration/clock-text.ts';
import { download, downloadText, fileName } from '../../export/download.ts';
import type { PageParts } from '../../hooks/page.ts';
import { Button } from '../../kit/button.tsx';
import { StudyProgress } from '../../kit/progress.tsx';
import { pixelsOf } from '../../video/asked.ts';
import { vttText } from '../../video/captions.ts';
import { bitsASecond, formatFor, type VideoFormat } from '../../video/encoding.ts';
import { type FilmPlan, lengthS } from '../../video/film.ts';
import type { Studio } from '../../video/studio.ts';
import styles from './share.module.css';

interface MakeProps {
  readonly page: PageParts;
  readonly studio: Studio;
  readonly plan: FilmPlan;
}

/** What makes the file, and how far that is. */
export function MakeVideo({ page, studio, plan }: MakeProps) {
  const making = useSyncExternalStore(studio.subscribe, studio.making);
  const format = useFormat(plan);
  return (
    <>
      {format === null ? <CannotEncode /> : null}
      {making ? (
        <div className={styles['making']}>
          <StudyProgress part="frame" doing="Rendering" state={making} />
          <Button onClick={() => studio.stop()}>Cancel</Button>
        </div>
      ) : (
        <div className={styles['acts']}>
          {format ? (
            <Button kind="primary" onClick={() => void makeVideo(page, studio, plan, format)}>
              Create video ({formatShortDuration(lengthS(plan) * 1e6)})
            </Button>
          ) : null}
          <Button onClick={() => void saveSubtitles(page, studio, plan)}>Save subtitles</Button>
        </div>
      )}
      <p role="status" className={making ? styles['note'] : 'visually-hidden'}>
        {making ? `Creating the video. ${quarters(making)}` : null}
      </p>
    </>
  );
}

/** What the video begins with, and how large the file will be. */
export function FirstFrame({ page, studio, plan }: MakeProps) {
  const { player, store } = page;
  const format = useFormat(plan);
  const preview = useRef<HTMLDivElement>(null);
  useEffect(() => {
    preview.current?.append(studio.screen);
  }, [studio]);
  const planned = JSON.stringify(plan);
  const [drawn, setDrawn] = useState('');
  useEffect(() => {
    let isCurrent = true;
    const { toast } = store.getState();
    studio
      .preview(player.run(), JSON.parse(planned), () => isCurrent)
      .then(
        () => setDrawn(planned),
        (error: unknown) =>
          toast(`The preview could not be rendered. ${error}`, { tone: 'problem' }),
      );
    return () => {
      isCurrent = false;
    };
  }, [studio, player, store, planned]);
  return (
    <>
      <div
        ref={preview}
        className={styles['film']}
        role="img"
        aria-busy={drawn !== planned}
        aria-label={`The first frame, at ${formatClockTime(plan.fromUs)}`}
      />
      {format ? <p>{sizeText(plan, format)}</p> : null}
    </>
  );
}

/** Told to screen readers four times, and not with every frame. */
const quarters = ({ done, size }: { readonly done: number; readonly size: number }): string =>
  ['You can close this dialog while you wait.', '25% done.', '50% done.', '75% done.'][
    Math.min(3, Math.floor((4 * done) / size))
  ] ?? '';

function sizeText(plan: FilmPlan, { ending }: VideoFormat): string {
  const seconds = lengthS(plan);
  const megabytes = (seconds * bitsASecond(pixelsOf(plan.form))) / 8e6;
  return `${seconds.toFixed(1)} s long, up to ${megabytes.toFixed(1)} MB, ${ending === 'mp4' ? 'MP4' : 'WebM'}.`;
}

/** What can be made in this size; undefined until the browser has said so. */
function useFormat({ form }: FilmPlan): VideoFormat | null | undefined {
  const [format, setFormat] = useState<VideoFormat | null>();
  useEffect(() => {
    let isCanceled = false;
    formatFor(pixelsOf(form)).then(
      (found) => {
        if (!isCanceled) setFormat(found);
      },
      // Its library could not be loaded: the dialog says so, as of any part of it.
      (error: unknown) =>
        setFormat(() => {
          throw error;
        }),
    );
    return () => {
      isCanceled = true;
    };
  }, [form]);
  return format;
}

function CannotEncode() {
  return (
    <p className={styles['note']}>
      This browser cannot create videos here. Video export needs a recent Chrome, Edge, Firefox or
      Safari, and a page served over HTTPS or from localhost. You can still share a link or a
      picture.
    </p>
  );
}

const nameOf = ({ player }: PageParts, { fromUs }: FilmPlan, ending: string): string =>
  `${fileName(player.run().scenario.id, formatClockTime(fromUs))}.${ending}`;

const whyOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

async function makeVideo(
  page: PageParts,
  studio: Studio,
  plan: FilmPlan,
  format: VideoFormat,
): Promise<void> {
  const { player, links, store } = page;
  const run = player.run();
  const { toast } = store.getState();
  const name = nameOf(page, plan, format.ending);
  const stretch = `${formatClockTime(plan.fromUs)} to ${formatClockTime(plan.toUs)}, simulated`;
  const about = { title: `${run.scenario.title}, ${stretch}`, comment: links.currentLink() };
  try {
    const video = await studio.make(run, plan, format, about);
    if (!video) return;
    download(name, video);
    toast(`Video saved: ${(video.size / 1e6).toFixed(1)} MB.`);
  } catch (error) {
    toast(`The video could not be created. ${whyOf(error)}`, { tone: 'problem' });
  }
}

async function saveSubtitles(page: PageParts, studio: Studio, plan: FilmPlan): Promise<void> {
  const { toast } = page.store.getState();
  const [name, link] = [nameOf(page, plan, 'vtt'), page.links.currentLink()];
  try {
    const cues = await studio.cues(page.player.run(), plan);
    downloadText(name, vttText(cues, link), 'text/vtt');
    toast('Subtitles saved.');
  } catch (error) {
    toast(`The subtitles could not be created. ${whyOf(error)}`, { tone: 'problem' });
  }
}
