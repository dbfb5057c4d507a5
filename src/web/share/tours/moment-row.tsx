import { ArrowDown, ArrowUp, Play, Replace, X } from 'lucide-react';
import { useEffect, useId, useMemo, useReducer } from 'react';
import { randomSeed, seedNumber } from '../../../app/practice/seed.ts';
import { parseProblemLink, problemLink } from '../../../app/tours/homework-problems.ts';
import type { DraftMoment } from '../../../app/tours/tour-draft.ts';
import { hexagonLogoPaths } from '../../../graphics/scene/drawing/hexagon.ts';
import { defaultTask, tasksOf } from '../../../lessons/practice/tasks.ts';
import { countCharacters, MAX_CAPTION_CHARACTERS } from '../../../scenario/tours/tour.ts';
import { IconButton } from '../../kit/button.tsx';
import { usePage } from '../../kit/hooks/page.ts';
import { describeMoment } from './moments.ts';
import styles from './tour.module.css';

interface MomentRowProps {
  readonly moment: DraftMoment;
  readonly number: number;
  readonly isLast: boolean;
  onPreview(): void;
  onReplace(): void;
  onRemove(): void;
}

/** One moment of the draft, with its caption and its tools. */
export function MomentRow({ moment, number, isLast, ...actions }: MomentRowProps) {
  const { tourDraft } = usePage();
  const { id, link, caption, slots } = moment;
  const description = useMemo(() => describeMoment(link), [link]);
  const headline = useMomentHeadline(link, caption.trim() === '');
  const length = countCharacters(caption);
  const isTooLong = length > MAX_CAPTION_CHARACTERS;
  const problemId = useId();
  const name = `moment ${number}`;
  return (
    <li className={styles['moment']}>
      <p>
        {slots ? <Thumbnail slots={slots} /> : null}
        <b>{number}</b>
        <span>{description}</span>
      </p>
      {headline ? <div className={styles['headline']}>{headline}</div> : null}
      <textarea
        aria-label={`Caption of ${name}`}
        aria-invalid={isTooLong}
        aria-describedby={isTooLong ? problemId : undefined}
        placeholder="Your own caption (optional)"
        dir="auto"
        value={caption}
        onChange={({ target }) => tourDraft.setCaption(id, target.value)}
      />
      <div className={styles['tools']}>
        <IconButton label={`Preview ${name}`} icon={Play} onClick={actions.onPreview} />
        <IconButton
          label={`Replace ${name} with what is on screen`}
          icon={Replace}
          onClick={actions.onReplace}
        />
        <IconButton
          label={`Move ${name} up`}
          icon={ArrowUp}
          data-counts-presses
          aria-disabled={number === 1}
          onClick={() => tourDraft.move(id, -1)}
        />
        <IconButton
          label={`Move ${name} down`}
          icon={ArrowDown}
          data-counts-presses
          aria-disabled={isLast}
          onClick={() => tourDraft.move(id, 1)}
        />
        <IconButton label={`Remove ${name}`} icon={X} onClick={actions.onRemove} />
      </div>
      <PersonalProblemChoice moment={moment} />
      {isTooLong ? (
        <div id={problemId} className={styles['problem']}>
          {length} of {MAX_CAPTION_CHARACTERS} characters. Shorten it to share the tour.
        </div>
      ) : null}
    </li>
  );
}

/** Removes a problem's seed, so that each student enters their own. The task stays the same for all. */
function PersonalProblemChoice({ moment: { id, link } }: { readonly moment: DraftMoment }) {
  const { tourDraft } = usePage();
  const problem = parseProblemLink(link);
  if (!problem) return null;
  const { name, address } = problem;
  const { seed, task } = address;
  const toggle = (): void => {
    const isImplied = seed !== null && tasksOf(name).length > 0;
    const changed = {
      seed: seed === null ? randomSeed() : null,
      task: task ?? (isImplied ? defaultTask(seedNumber(seed)) : null),
    };
    tourDraft.replaceMoment(id, { link: problemLink(name, { ...address, ...changed }) });
  };
  return (
    <label className={styles['personal']}>
      <input type="checkbox" checked={seed === null} onChange={toggle} />
      Each student gets their own problem
    </label>
  );
}

function Thumbnail({ slots }: { readonly slots: readonly string[] }) {
  const { viewBox, lit, unlit } = hexagonLogoPaths(slots);
  return (
    <svg viewBox={viewBox} role="img" aria-label={`Segments up: ${lit.length}`}>
      <path d={lit.join('')} />
      <path d={unlit.join('')} />
    </svg>
  );
}

const headlinesByLink = new Map<string, string>();
/** Each moment replays its run, so only one is opened at a time. */
let queue = Promise.resolve();

/** Returns the headline that a moment opens with, or '' until it is known. */
function useMomentHeadline(link: string, isNeeded: boolean): string {
  const [, rerender] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    if (!isNeeded || headlinesByLink.has(link)) return;
    const controller = new AbortController();
    const find = async (): Promise<void> => {
      const { findMomentHeadline } = await import('./moment-headline.ts');
      headlinesByLink.set(link, await findMomentHeadline(link, controller.signal));
      rerender();
    };
    queue = queue.then(find).catch((error) => {
      if (!controller.signal.aborted) reportError(error);
    });
    return () => controller.abort();
  }, [link, isNeeded]);
  return headlinesByLink.get(link) ?? '';
}
