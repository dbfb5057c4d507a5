import { type ReactNode, useState } from 'react';
import { LOSSES, type Loss } from '../../../../laboratory/quorum/group.ts';
import { quorumCheck } from '../../../../laboratory/quorum/quorum-check.ts';
import type { Picture } from '../../../../scene/drawing/picture.ts';
import { quorumPicture } from '../../../../scene/laboratory/quorum-picture.ts';
import { riskAnswer, riskText } from '../../../../scene/laboratory/quorum-words.ts';
import { ViewPicture } from '../../frame/view-picture.tsx';
import { ChoiceField } from '../choice.tsx';
import styles from '../lab.module.css';
import { nextSpot } from '../next-spot.ts';
import { QuestionSheet } from '../question.tsx';
import { useAnswer } from '../use-answer.ts';
import { useAsked } from '../use-asked.ts';
import { askedText, QuorumForm } from './quorum-form.tsx';
import { quorumRows } from './quorum-rows.ts';
import { type UsedQuorum, useQuorum } from './use-quorum.ts';

/** How often each rule loses a quorum in a fleet, on one scale. */
export function QuorumQuestion() {
  const used = useQuorum();
  const { rows } = used;
  const [cursor, setCursor] = useState<string | null>(null);
  const { settings, change } = useAsked('quorum');
  const loss = LOSSES.find((each) => each === settings.get('show')) ?? 'reads';
  const setLoss = (next: Loss): void => change({ show: next === 'reads' ? null : next });
  const read = rows.find(({ id }) => id === cursor);
  const onKey = (key: string, { spots }: Picture): boolean => {
    const next = nextSpot(key, cursor, spots);
    if (next) setCursor(next.id);
    return next !== undefined;
  };
  return (
    <QuorumFrame {...{ used, loss, setLoss }}>
      <div className={styles['room']}>
        <ViewPicture
          label="Lose a quorum: how often, under each rule"
          hint="Arrow keys go from rule to rule."
          reading={read ? riskText(read.name, loss, read.risks[loss]) : null}
          onKey={({ key }, picture) => onKey(key, picture)}
          draw={(room) => quorumPicture(rows, { loss, cursor }, room)}
        />
      </div>
    </QuorumFrame>
  );
}

const MONTHLY = '30d';
const LOSS_WORDS = { writes: 'writes', reads: 'the read quorum', data: 'data' } as const;

interface QuorumFrameProps {
  readonly used: UsedQuorum;
  /** The picture shows one loss at a time; the table has all. */
  readonly loss?: Loss;
  setLoss?(loss: Loss): void;
  readonly children: ReactNode;
}

/** The question, its answer and its settings around a picture or a table. */
export function QuorumFrame({ used, loss = 'reads', setLoss, children }: QuorumFrameProps) {
  useAnswer(() => quorumRows(used.rows, askedText(used.asked)));
  const isMonthly = used.asked.node === MONTHLY;
  return (
    <QuestionSheet
      asks="How likely is it to lose a quorum?"
      answer={riskAnswer(used.rows, loss)}
      deed={
        isMonthly
          ? { words: 'Let nodes fail as usual', run: () => used.change({ node: null }) }
          : { words: 'Let nodes fail monthly', run: () => used.change({ node: MONTHLY }) }
      }
      problem={used.state.problem && 'The simulation failed, so there are no error bars.'}
      tried="Computed; error bars simulated."
      assumes="Both assume that failures are independent. Data counts as lost where too few copies are left to be sure of the newest write: so often at most."
      check={quorumCheck(used.rows)}
      settings={
        <>
          {setLoss ? (
            <ChoiceField
              label="Lost"
              value={loss}
              options={LOSSES}
              says={(each) => LOSS_WORDS[each]}
              onChoose={setLoss}
            />
          ) : null}
          <QuorumForm {...used} />
        </>
      }
    >
      {children}
    </QuestionSheet>
  );
}
