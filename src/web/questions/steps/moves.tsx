import type { QuestionMoves } from '../../../lessons/kit/question.ts';
import { FrameButton } from '../../frame/frame-button.tsx';
import { usePage } from '../../kit/hooks/page.ts';
import styles from './moves.module.css';
import { RadioRow } from './radio-row.tsx';
import { shownStep } from './shown-step.ts';

/** A puzzle's choice of what a click on a machine does, and its moves that need no machine. */
export function Moves({ moves }: { readonly moves: QuestionMoves }) {
  const { questions } = usePage();
  const { tools, selectedIndex, slider, actions } = moves;
  return (
    <>
      {tools.length > 1 ? (
        <RadioRow
          label="Action"
          description="What a click on a machine does"
          options={tools.map((label, i) => ({
            label,
            isSelected: i === selectedIndex,
            select: () => questions.setSlider(slider, i),
          }))}
        />
      ) : null}
      {actions.map((action, i) => (
        <FrameButton
          key={action.label}
          className={styles['move']}
          onClick={() => void questions.guide.next(shownStep(questions).moves?.actions[i])}
        >
          {action.label}
        </FrameButton>
      ))}
    </>
  );
}
