import { depthsOfPractice } from '../../lessons/course/outline.ts';
import { useIsEmbedded, usePage } from '../kit/hooks/page.ts';
import { LinkButton } from '../kit/link-button.tsx';
import { Disclosure } from '../screen/disclosure.tsx';
import { useStepBarModel } from '../screen/lesson-bar.tsx';
import styles from './practice.module.css';
import type { AttemptProps } from './practice-content.ts';

const TRY_ANOTHER = 'Try another';

/** The rule, and another problem unless the main button already offers one. */
export function PracticeLinks({ attempt }: AttemptProps) {
  const { practice } = usePage();
  const mainLabel = useStepBarModel()?.mainLabel;
  return (
    <>
      <LinkButton
        data-another
        hidden={mainLabel === TRY_ANOTHER}
        onClick={() => practice.tryAnother()}
      >
        {TRY_ANOTHER}
      </LinkButton>
      <Rule key={`${attempt.name} ${attempt.seed}`} attempt={attempt} />
    </>
  );
}

function Rule({ attempt: { name, problem } }: AttemptProps) {
  const page = usePage();
  const isEmbedded = useIsEmbedded();
  return (
    <Disclosure label="The rule">
      <div className={styles['rule']} tabIndex={-1}>
        <p>{problem.rule}</p>
        {depthsOfPractice(name).map((depth) => (
          <LinkButton
            key={depth.name}
            hidden={isEmbedded}
            onClick={() => void page.questions.openDepth(depth)}
          >
            {depth.title}
          </LinkButton>
        ))}
      </div>
    </Disclosure>
  );
}
