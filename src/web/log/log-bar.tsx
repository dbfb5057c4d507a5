import { type PropsWithChildren, useState } from 'react';
import type { LogEditor } from '../../app/log/log-editor.ts';
import type { LogState } from '../../lessons/log/log-state.ts';
import { LESSON_STEPS, suggestionLabel } from '../../lessons/log/vdl-lesson.ts';
import type { LessonName } from '../../lessons/questions/names.ts';
import { questionScreenTitle } from '../../lessons/questions/question-text.ts';
import { QUESTIONS } from '../../lessons/questions/table.ts';
import landingStyles from '../frame/frame.module.css';
import { classNames } from '../kit/class-names.ts';
import { useIsEmbedded, usePage } from '../kit/hooks/page.ts';
import problemStyles from '../practice/practice.module.css';
import { buttonClass } from '../screen/button-class.ts';
import { Icon } from '../screen/icon.tsx';
import { ScreenFooter } from '../screen/screen-frame.tsx';
import styles from './log.module.css';
import { ExamplesDialog, TableDialog } from './log-dialogs.tsx';
import type { TableInput } from './use-table-input.ts';

interface BarProps {
  readonly state: LogState;
  readonly editor: LogEditor;
}

const Bar = ({ children }: PropsWithChildren) => (
  <ScreenFooter className={classNames(problemStyles['bar'], styles['bar'])} aria-label="Log">
    {children}
  </ScreenFooter>
);

const Button = ({
  isMain = false,
  ...rest
}: PropsWithChildren<{ isMain?: boolean; onClick(): void }>) => (
  <button type="button" className={buttonClass(isMain ? 'filled' : 'line')} {...rest} />
);

export function OwnLogBar({ state, editor, input }: BarProps & { readonly input: TableInput }) {
  const { headerActions } = usePage();
  const { silent, asked } = state;
  const [showsExamples, setShowsExamples] = useState(false);
  return (
    <Bar>
      <button
        type="button"
        className={buttonClass('line', styles['undo'])}
        aria-disabled={!editor.canUndo()}
        onClick={() => editor.undo()}
      >
        <Icon name="replay" />
        <span>Undo</span>
      </button>
      <div className={classNames(problemStyles['actions'], styles['actions'])}>
        <Button isMain={!silent && !asked} onClick={() => editor.setCrashed(!silent)}>
          {silent ? 'Undo the crash' : 'Crash the writer'}
        </Button>
        <Button onClick={() => editor.ask(asked ? null : 'VDL')}>
          {asked ? 'Show the answers' : 'Hide the answers'}
        </Button>
        <Button onClick={input.open}>Type a log</Button>
        <Button onClick={() => setShowsExamples(true)}>Examples</Button>
      </div>
      <button
        type="button"
        className={buttonClass('line', problemStyles['course'], styles['course'])}
        hidden={useIsEmbedded()}
        onClick={headerActions.openQuestions}
      >
        {`${QUESTIONS.length} questions`}
        <Icon name="next" />
      </button>
      {input.draft ? <TableDialog input={input} draft={input.draft} /> : null}
      {showsExamples ? (
        <ExamplesDialog editor={editor} onClose={() => setShowsExamples(false)} />
      ) : null}
    </Bar>
  );
}

export function LessonBar({ state, editor }: BarProps) {
  const { questions, lessons } = usePage();
  const isEmbedded = useIsEmbedded();
  const step = LESSON_STEPS[state.step - 1];
  const progress = editor.progress();
  const isFinished = progress === 'finished';
  const titleOf = (direction: 1 | -1) =>
    questionScreenTitle(questions.adjacent(direction) ?? 'vdl');
  const linkTo = (name: LessonName, label: string) => (
    <Button onClick={() => void questions.open(name)}>{label}</Button>
  );
  return (
    <Bar>
      <button
        type="button"
        className={buttonClass('line', landingStyles['round'], landingStyles['back'])}
        hidden={isEmbedded && progress === 'introducing'}
        aria-label={progress === 'introducing' ? `Back: ${titleOf(-1)}` : 'Previous step'}
        onClick={() => void lessons.move(-1)}
      >
        <Icon name="back" />
      </button>
      <div className={problemStyles['actions']}>
        {step && !isFinished ? (
          <Button isMain data-is="action" onClick={() => editor.next()}>
            {editor.isTried() ? 'Next step' : suggestionLabel(step)}
          </Button>
        ) : null}
        {isFinished ? linkTo('log', questionScreenTitle('log')) : null}
        {isFinished && !isEmbedded ? linkTo('practice-vdl', 'Practice') : null}
      </div>
      <button
        type="button"
        className={buttonClass(isFinished ? 'filled' : 'line', styles['next'])}
        hidden={isEmbedded}
        data-answered={isFinished}
        onClick={() => void questions.openAdjacent(1)}
      >
        {titleOf(1)}
        <Icon name="next" />
      </button>
    </Bar>
  );
}
