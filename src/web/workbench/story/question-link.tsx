import { ArrowRight, Check } from 'lucide-react';
import { returnToQuestion } from '../../../app/course/return-to-question.ts';
import { questionOfLesson } from '../../../lessons/course/outline.ts';
import { questionNumber } from '../../../lessons/questions/names.ts';
import { questionScreenTitle } from '../../../lessons/questions/question-text.ts';
import { Button } from '../../kit/button.tsx';
import { usePage } from '../../kit/hooks/page.ts';
import styles from './story-panel.module.css';
import type { CurrentStoryStep } from './use-story.ts';

/** Names the question that a chapter or a puzzle deepens, and returns to it. */
export function QuestionLink({ lessonId }: { readonly lessonId: string }) {
  const { questions } = usePage();
  const name = questionOfLesson(lessonId);
  return (
    <button
      type="button"
      className={styles['question-link']}
      onClick={() => void returnToQuestion(questions, lessonId)}
    >
      {`Question ${questionNumber(name)}: ${questionScreenTitle(name)}`}
    </button>
  );
}

/** Opens the next step or, after a chapter's last step, its question. */
export function NextButton({ current }: { readonly current: CurrentStoryStep }) {
  const { questions, story } = usePage();
  const { chapter, step, progress } = current;
  const isLast = step === chapter.steps.at(-1);
  return (
    <Button
      kind={progress.done ? 'primary' : 'plain'}
      icon={isLast ? Check : ArrowRight}
      onClick={() =>
        isLast ? void returnToQuestion(questions, chapter.id) : story.navigate('next')
      }
    >
      {isLast ? 'Finish' : 'Next'}
    </Button>
  );
}
