/** The part of the Share panel in which the user builds a tour. `TourDraft` holds its state. */

import { Plus } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import { type CapturedMoment, toTour } from '../../../app/tours/tour-draft.ts';
import { isPartialLink } from '../../../scenario/links/link.ts';
import { MAX_MOMENTS } from '../../../scenario/tours/tour.ts';
import { formatCount } from '../../../text/format.ts';
import { Button } from '../../kit/button.tsx';
import { usePage } from '../../kit/hooks/page.ts';
import { promptOpenFile } from '../run-file.ts';
import { MomentRow } from './moment-row.tsx';
import { captureMoment } from './moments.ts';
import styles from './tour.module.css';

const NOT_SAVED_MESSAGE =
  'This browser is not storing your draft. Copy its link or save it as a file before you leave.';

function useEditorActions() {
  const page = usePage();
  const { tourDraft, links, store } = page;
  const root = useRef<HTMLElement>(null);
  const [problem, setProblem] = useState('');
  const editAndFocus = (edit: () => void, selector: string): void => {
    setProblem('');
    flushSync(edit);
    const target = [...(root.current?.querySelectorAll<HTMLElement>(selector) ?? [])].at(-1);
    target?.focus();
    if (target instanceof HTMLTextAreaElement) target.scrollIntoView({ block: 'center' });
  };
  const capture = (use: (moment: CapturedMoment) => void): void => {
    const moment = captureMoment(page.app);
    if (isPartialLink(moment.link))
      setProblem('This run is too large for a link, so it cannot be part of a tour.');
    else use(moment);
  };
  const discard = (edit: () => void): void => editAndFocus(edit, '[data-undo]');
  return {
    root,
    problem,
    discard,
    undo: () => editAndFocus(() => tourDraft.undo(), '[data-undo], [data-add]'),
    replace: (id: number) =>
      capture((moment) => discard(() => tourDraft.replaceMoment(id, moment))),
    add(): void {
      if (tourDraft.reload().moments.length >= MAX_MOMENTS)
        setProblem(`A tour can have at most ${MAX_MOMENTS} moments. Remove one first.`);
      else capture((moment) => editAndFocus(() => tourDraft.add(moment), 'textarea'));
    },
    preview(index: number): void {
      const opened = links.openTour(toTour(tourDraft.reload()), index);
      if (opened.ok) store.getState().openDialog(null);
      else setProblem(opened.problem);
    },
  };
}

type EditorActions = ReturnType<typeof useEditorActions>;

export function TourEditor() {
  const page = usePage();
  const { draft, isSaved, undoSteps } = useStore(page.tourDraft.state);
  const actions = useEditorActions();
  const hasMoments = draft.moments.length > 0;
  const lastStep = undoSteps.at(-1);
  const isRequested = page.store.getState().shareTab === 'tour';
  const { root } = actions;
  // The captions are what the user came for, and the link's form would push them below the fold.
  useEffect(() => {
    if (isRequested) root.current?.scrollIntoView({ block: 'start' });
  }, [isRequested, root]);
  return (
    <section ref={root} className={styles['editor']} aria-labelledby="tour-heading">
      <div className={styles['row']}>
        <h3 id="tour-heading">
          {hasMoments
            ? `Your tour of ${formatCount(draft.moments.length, 'moment')}`
            : 'Make a tour'}
        </h3>
        <button
          type="button"
          onClick={() => (hasMoments ? actions.preview(0) : promptOpenFile(page))}
        >
          {hasMoments ? 'Preview' : 'Open a file'}
        </button>
      </div>
      <p>
        {hasMoments
          ? 'Close this panel, go to your next moment, and add it.'
          : 'Put several moments in one link, with or without your own captions.'}
      </p>
      <Button icon={Plus} data-add autoFocus={isRequested} onClick={actions.add}>
        Add this moment
      </Button>
      {actions.problem || (hasMoments && !isSaved) ? (
        <div role="alert" className={styles['problem']}>
          {actions.problem || NOT_SAVED_MESSAGE}
        </div>
      ) : null}
      {hasMoments ? <DraftFields actions={actions} /> : null}
      <div role="status" className={styles['row']}>
        {lastStep?.message}
        {lastStep ? (
          <button type="button" data-undo onClick={actions.undo}>
            Undo
          </button>
        ) : null}
      </div>
    </section>
  );
}

function DraftFields({ actions }: { readonly actions: EditorActions }) {
  const page = usePage();
  const { tourDraft } = page;
  const { title, moments } = useStore(tourDraft.state, ({ draft }) => draft);
  return (
    <>
      <label className={styles['title']}>
        Tour title
        <input
          dir="auto"
          value={title}
          onChange={({ target }) => tourDraft.setTitle(target.value)}
        />
      </label>
      <ol aria-label="Moments">
        {moments.map((moment, index) => (
          <MomentRow
            key={moment.id}
            moment={moment}
            number={index + 1}
            isLast={index === moments.length - 1}
            onPreview={() => actions.preview(index)}
            onReplace={() => actions.replace(moment.id)}
            onRemove={() => actions.discard(() => tourDraft.remove(moment.id))}
          />
        ))}
      </ol>
      <p>
        Without a caption, a moment shows its own headline. Captions are stored in the link. Nothing
        is uploaded.
      </p>
      <div className={styles['row']}>
        <button type="button" onClick={() => promptOpenFile(page)}>
          Open a file
        </button>
        <button type="button" onClick={() => actions.discard(() => tourDraft.replace())}>
          Delete tour
        </button>
      </div>
    </>
  );
}
