import type { PropsWithChildren } from 'react';
import { appliedActions } from '../../../../../analysis/account/actions/list-actions.ts';
import { replaySettings } from '../../../../../analysis/lab/replay-settings.ts';
import { QUORUM_RULES } from '../../../../../analysis/lab/rules/quorum-rule.ts';
import { MAX_COMPARED_RULES } from '../../../../../analysis/lab/rules/rules-settings.ts';
import { formatCount, formatNumber } from '../../../../../text/format.ts';
import { formatShortDuration } from '../../../../../text/time.ts';
import { Button } from '../../../../kit/button.tsx';
import { ButtonGroup, CollapsibleSection } from '../../frame/panel.tsx';
import { SelectField } from '../select-field.tsx';
import type { RulesExperimentState } from './use-rules-experiment.ts';

const formatFailureInterval = (ms: number): string =>
  ms === 0 ? 'never' : `every ${formatShortDuration(ms * 1_000)}`;

const FAILURE_SOURCES = ['random', 'by-hand'] as const;
const DISK_OUTCOMES = ['gone', 'kept'] as const;

type RulesSettingsProps = Pick<RulesExperimentState, 'params' | 'update'>;

/** The settings for the experiment: the quorum rules, the load and the failures. */
export function RulesSettingsForm({
  params,
  run,
  update,
  children,
}: PropsWithChildren<Pick<RulesExperimentState, 'params' | 'run' | 'update'>>) {
  const actionCount = appliedActions(run).length;
  return (
    <>
      <SelectField
        label="Failures"
        value={params.byHand ? 'by-hand' : 'random'}
        options={FAILURE_SOURCES}
        formatOption={(source) =>
          source === 'random' ? 'random' : `this run’s ${formatCount(actionCount, 'action')}`
        }
        onChange={(source) =>
          update(source === 'random' ? { fails: null, after: null } : replaySettings(run))
        }
      />
      {params.byHand ? null : (
        <SelectField
          label="Each node fails"
          value={params.node}
          options={[0, 3_000, 10_000, 30_000, 100_000]}
          formatOption={formatFailureInterval}
          onChange={(node) => update({ node: String(node) })}
        />
      )}
      <CollapsibleSection name="Rules">
        <RuleButtons {...{ params, update }} />
      </CollapsibleSection>
      <CollapsibleSection name="More">
        {params.byHand ? null : <RandomFailureFields {...{ params, update }} />}
        <SelectField
          label="Runs"
          value={params.runs}
          options={[300, 1_000, 3_000, 10_000]}
          formatOption={(runs) => formatNumber(runs)}
          onChange={(runs) => update({ runs: String(runs) })}
        />
        {children}
      </CollapsibleSection>
    </>
  );
}

function RandomFailureFields({ params, update }: RulesSettingsProps) {
  return (
    <>
      <SelectField
        label="A failed node’s disk"
        value={params.losesDisk ? 'gone' : 'kept'}
        options={DISK_OUTCOMES}
        formatOption={(disk) => (disk === 'gone' ? 'is destroyed' : 'survives')}
        onChange={(disk) => update({ disk: disk === 'gone' ? null : disk })}
      />
      <SelectField
        label="Each AZ fails"
        value={params.zone}
        options={[0, 10_000, 30_000, 100_000]}
        formatOption={formatFailureInterval}
        onChange={(zone) => update({ zone: String(zone) })}
      />
      <SelectField
        label="Load"
        value={params.load}
        options={[10, 40, 400]}
        formatOption={(load) => `${load} transactions/s`}
        onChange={(load) => update({ load: String(load) })}
      />
    </>
  );
}

/** Toggle buttons for the rules to compare. At least one and at most four can be selected. */
function RuleButtons({ params: { rules }, update }: RulesSettingsProps) {
  return (
    <ButtonGroup name="Rules">
      {QUORUM_RULES.map(({ id, name, description }) => {
        const isOn = rules.includes(id);
        const isDisabled = isOn ? rules.length === 1 : rules.length === MAX_COMPARED_RULES;
        const next = isOn ? rules.filter((each) => each !== id) : [...rules, id];
        return (
          <Button
            key={id}
            title={description}
            aria-pressed={isOn}
            aria-disabled={isDisabled}
            onClick={() => (isDisabled ? undefined : update({ of: next.join(',') }))}
          >
            {name}
          </Button>
        );
      })}
    </ButtonGroup>
  );
}
