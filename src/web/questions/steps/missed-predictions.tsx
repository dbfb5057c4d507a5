import { QUESTIONS } from '../../../lessons/course/order.ts';
import { FrameButton } from '../../frame/frame-button.tsx';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import styles from './missed-predictions.module.css';

/** The predictions that the reader got wrong, in the order of the course. A right retry removes one. */
export function MissedPredictions() {
  const { questions } = usePage();
  const misses = useAppState((state) => state.settings.misses);
  const rows = QUESTIONS.flatMap(({ name, question: title }) =>
    misses
      .filter(({ question }) => question === name)
      .toSorted((a, b) => Number(a.isFollowUp) - Number(b.isFollowUp))
      .map((miss) => ({ ...miss, name, title })),
  );
  if (rows.length === 0) return null;
  return (
    <section className={styles['misses']} aria-labelledby="misses">
      <h2 id="misses">Where the simulation surprised you</h2>
      {rows.map(({ name, title, prompt, verdict }) => (
        <div key={`${name} ${prompt}`}>
          <h3>{prompt}</h3>
          <p>{verdict}</p>
          <FrameButton
            aria-label={`Try again: ${title}`}
            onClick={() => void questions.open(name, true)}
          >
            Try again
          </FrameButton>
        </div>
      ))}
    </section>
  );
}
