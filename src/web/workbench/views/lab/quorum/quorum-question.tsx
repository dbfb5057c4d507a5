import { type ReactNode, useState } from 'react';
import { LOSS_KINDS, type LossKind } from '../../../../../analysis/experiments/quorum/group.ts';
import { crossCheckLossRates } from '../../../../../analysis/experiments/quorum/quorum-check.ts';
import type { Picture } from '../../../../../graphics/scene/drawing/picture.ts';
import { buildQuorumRiskPicture } from '../../../../../graphics/scene/experiments/quorum-picture.ts';
import {
  describeRisk,
  summarizeRisks,
} from '../../../../../graphics/scene/experiments/quorum-words.ts';
import { ViewPicture } from '../../frame/view-picture.tsx';
import { ChoiceField } from '../choice.tsx';
import styles from '../lab.module.css';
import { nextChartTargetForKey } from '../next-spot.ts';
import { ExperimentLayout } from '../question.tsx';
import { useExportableRows } from '../use-answer.ts';
import { useExperimentSettings } from '../use-asked.ts';
import { describeQuorumSettings, QuorumForm } from './quorum-form.tsx';
import { quorumRows } from './quorum-rows.ts';
import { type UsedQuorum, useQuorum } from './use-quorum.ts';

/** How often each rule loses a quorum in a fleet, on one scale. */
export function QuorumQuestion() {
  const used = useQuorum();
  const { rows } = used;
  const [cursor, setCursor] = useState<string | null>(null);
  const { settings, change } = useExperimentSettings('quorum');
  const loss = LOSS_KINDS.find((each) => each === settings.get('show')) ?? 'reads';
  const setLoss = (next: LossKind): void => change({ show: next === 'reads' ? null : next });
  const read = rows.find(({ id }) => id === cursor);
  const onKey = (key: string, { hitTargets }: Picture): boolean => {
    const next = nextChartTargetForKey(key, cursor, hitTargets);
    if (next) setCursor(next.id);
    return next !== undefined;
  };
  return (
    <QuorumFrame {...{ used, loss, setLoss }}>
      <div className={styles['room']}>
        <ViewPicture
          label="Lose a quorum: mean time between losses under each quorum rule"
          hint="Arrow keys move between quorum rules."
          reading={read ? describeRisk(read.name, loss, read.risks[loss]) : null}
          onKey={({ key }, picture) => onKey(key, picture)}
          draw={(viewport) => buildQuorumRiskPicture(rows, { loss, cursor }, viewport)}
        />
      </div>
    </QuorumFrame>
  );
}

const MONTHLY = '30d';
const LOSS_LABELS = { writes: 'write quorum', reads: 'read quorum', data: 'data' } as const;

interface QuorumFrameProps {
  readonly used: UsedQuorum;
  /** The picture shows one loss at a time; the table has all. */
  readonly loss?: LossKind;
  setLoss?(loss: LossKind): void;
  readonly children: ReactNode;
}

/** The question, its answer and its settings around a picture or a table. */
export function QuorumFrame({ used, loss = 'reads', setLoss, children }: QuorumFrameProps) {
  useExportableRows(() => quorumRows(used.rows, describeQuorumSettings(used.params)));
  const isMonthly = used.params.node === MONTHLY;
  return (
    <ExperimentLayout
      question="How often is a quorum lost?"
      answer={summarizeRisks(used.rows, loss)}
      action={
        isMonthly
          ? { label: 'Fail nodes yearly', run: () => used.change({ node: null }) }
          : { label: 'Fail nodes monthly', run: () => used.change({ node: MONTHLY }) }
      }
      problem={used.state.error && 'The simulation failed, so there are no error bars.'}
      tried="Calculated, with simulated error bars."
      assumes="The calculation and simulation assume independent failures. Losing a read quorum counts as data loss, so the data loss rate is an upper bound."
      check={crossCheckLossRates(used.rows)}
      settings={
        <>
          {setLoss ? (
            <ChoiceField
              label="Loss of"
              value={loss}
              options={LOSS_KINDS}
              formatOption={(each) => LOSS_LABELS[each]}
              onChoose={setLoss}
            />
          ) : null}
          <QuorumForm {...used} />
        </>
      }
    >
      {children}
    </ExperimentLayout>
  );
}
