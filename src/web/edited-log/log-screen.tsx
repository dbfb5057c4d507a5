/** Shows a log that the reader edits: their own, or a step of the lesson on the VDL. */

import { useMemo, useRef, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import type { LogEditor } from '../../app/edited-log/log-editor.ts';
import { questionScreenTitle } from '../../lessons/course/question-text.ts';
import { listPoints, logContent } from '../../lessons/edited-log/log-content.ts';
import { Stage } from '../frame/screen.tsx';
import { classNames } from '../kit/class-names.ts';
import { useAppState, useIsEmbedded, usePage } from '../kit/hooks/page.ts';
import { useFocusFallback } from '../kit/hooks/use-focus-fallback.ts';
import { LinkButton } from '../kit/link-button.tsx';
import problemStyles from '../practice/practice.module.css';
import { LessonBar } from '../screen/lesson-bar.tsx';
import { lessonPlace } from '../screen/lesson-place.ts';
import { LessonText, ScreenCaption } from '../screen/screen-caption.tsx';
import { PictureFrame } from '../screen/screen-frame.tsx';
import type { EditorProps } from './editor-props.ts';
import styles from './log.module.css';
import { OwnLogBar } from './log-bar.tsx';
import { LogPicture } from './log-picture.tsx';
import { LogTools } from './log-tools.tsx';
import { readingOf, tableStore } from './table-store.ts';
import { useTableInput } from './use-table-input.ts';

export function LogScreen() {
  const { lessons } = usePage();
  const name = useAppState((state) => state.lesson);
  const editor = lessons.log.editor();
  return editor ? <Editor key={name} editor={editor} /> : null;
}

function Editor({ editor }: { readonly editor: LogEditor }) {
  const { lessons } = usePage();
  const state = useSyncExternalStore(lessons.log.subscribe, editor.state);
  const content = useMemo(() => logContent(state), [state]);
  const isPresenting = useAppState(({ presenting }) => presenting);
  const isLesson = state.step > 0;
  const input = useTableInput(editor, !isLesson);
  const heading = useRef<HTMLHeadingElement>(null);
  const frame = useFocusFallback<HTMLDivElement>(heading);
  const { headline, detail, remark } = content.caption;
  const notes = [remark, input.noteOn(state.log)].filter((each) => each);
  return (
    <PictureFrame
      ref={frame}
      place={lessonPlace(isLesson ? 'vdl' : 'log')}
      data-scrolls
      data-asks-logs={state.asked ? '' : undefined}
      className={classNames(problemStyles['page'], styles['page'])}
      data-presenting={isPresenting || undefined}
    >
      <Stage data-log>
        <ScreenCaption scrollKey={`${state.step}`} className={problemStyles['caption']}>
          {isLesson ? null : (
            <p id="points" className={problemStyles['title']}>
              {listPoints(content).join(' · ')}
            </p>
          )}
          <div className={styles['text']} aria-live="polite" aria-atomic>
            <LessonText
              ref={heading}
              {...{ headline, detail }}
              data-initial-focus={!isLesson || undefined}
            />
            {notes.map((note) => (
              <p key={note} className={styles['note']}>
                {note}
              </p>
            ))}
            {isLesson ? null : <TableSummary {...{ content, editor }} />}
          </div>
          {isLesson && editor.progress() === 'finished' ? <Sequels /> : null}
          {isLesson ? null : <LogTools content={content} editor={editor} />}
        </ScreenCaption>
        <LogPicture content={content} editor={editor} />
      </Stage>
      {isLesson ? <LessonBar /> : <OwnLogBar editor={editor} input={input} />}
    </PictureFrame>
  );
}

/** Offers to apply the rule that the lesson has taught. */
function Sequels() {
  const { questions } = usePage();
  const linkTo = (name: 'log' | 'practice-vdl', label: string) => (
    <LinkButton onClick={() => void questions.open(name)}>{label}</LinkButton>
  );
  return (
    <div className={problemStyles['actions']}>
      {linkTo('log', questionScreenTitle('log'))}
      {useIsEmbedded() ? null : linkTo('practice-vdl', 'Practice')}
    </div>
  );
}

/** Says how the user's table was read, until they change the log. */
function TableSummary({ content, editor }: EditorProps) {
  const reading = readingOf(useStore(tableStore), content.state.log);
  if (!reading) return null;
  const { summary, swapped } = reading;
  return (
    <p id="table-summary" className={styles['note']}>
      {summary}{' '}
      {swapped ? (
        <LinkButton onClick={() => editor.edit(swapped)}>Swap the marks</LinkButton>
      ) : null}
    </p>
  );
}
