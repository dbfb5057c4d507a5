import { type ReactNode, type SyntheticEvent, useRef, useState } from 'react';
import { REPLAY_WITH_CURRENT_ENGINE_LABEL } from '../../../app/run/current-engine.ts';
import { presetConfig, reconfigureRun } from '../../../scenario/reconfigured.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { ENGINE_VERSION } from '../../../sim/aurora/settings/engine-version.ts';
import { formatCount } from '../../../text/format.ts';
import { usePage } from '../hooks/page.ts';
import { Button } from '../kit/button.tsx';
import { Dialog } from '../kit/dialog.tsx';
import { BrokenRuleSwitches } from './broken-rules.tsx';
import { SettingField, type SettingsDraft } from './fields.tsx';
import styles from './scenario-settings.module.css';
import { SWITCH_GROUPS } from './switch-groups.ts';
import { type AnySwitch, type NumberSwitch, readNumber } from './switches.ts';

const NO_PROBLEMS: SettingsDraft['problems'] = new Map();

/** Every switch of the scenario. What is applied begins the run anew, with the same seed and acts. */
export function ScenarioSettings() {
  const { player, store } = usePage();
  const form = useRef<HTMLFormElement>(null);
  const preset = presetConfig(player.run());
  const [draft, setDraft] = useState<SettingsDraft>(() => ({
    config: player.run().scenario.config,
    problems: NO_PROBLEMS,
  }));
  const [refusal, setRefusal] = useState('');
  const write = (config: ClusterConfig): void => setDraft((old) => ({ ...old, config }));
  const typed = (one: NumberSwitch, text: string): void =>
    setDraft((old) => withText(old, one, text));

  const apply = (event: SyntheticEvent): void => {
    event.preventDefault();
    const [wrong] = draft.problems.keys();
    if (wrong !== undefined) {
      setRefusal('One of the values is invalid.');
      showField(form.current, wrong);
      return;
    }
    beginUnder(draft.config);
  };

  const beginUnder = (config: ClusterConfig): void => {
    const result = reconfigureRun(player.run(), config);
    if (!result.ok) {
      setRefusal(result.problem);
      return;
    }
    const plays = player.state() === 'playing';
    player.replaceRun(result.value.value);
    if (plays) player.play();
    store.getState().openDialog(null);
    store.getState().toast('Restarted the run with the new settings', { action: 'undo' });
  };

  return (
    <Dialog title="Scenario settings" wide>
      <form ref={form} className={styles['form']} onSubmit={apply}>
        <p className={styles['intro']}>
          Applying changes restarts “{player.run().scenario.title}” with the same seed and the same
          actions. Links and saved files include your changes.
        </p>
        {draft.config.engine === ENGINE_VERSION ? null : (
          <div className={styles['engine']}>
            <p>
              This run was created with an earlier version of Redoscope and still behaves as it did
              then.
            </p>
            <Button onClick={() => beginUnder({ ...draft.config, engine: ENGINE_VERSION })}>
              {REPLAY_WITH_CURRENT_ENGINE_LABEL}
            </Button>
          </div>
        )}
        {SWITCH_GROUPS.map(({ title, switches }, index) => (
          <Group
            key={title}
            title={title}
            changed={changedIn(switches, draft, preset)}
            open={index === 0}
          >
            {switches.map((one) => (
              <SettingField
                key={one.id}
                {...{ one, draft, preset }}
                onWrite={write}
                onText={typed}
              />
            ))}
          </Group>
        ))}
        <Group
          title="Deliberately break a protocol rule"
          changed={draft.config.mutations.length}
          open={false}
        >
          <BrokenRuleSwitches draft={draft} onWrite={write} />
        </Group>
        <Actions
          refusal={refusal}
          onReset={() => setDraft({ config: preset, problems: NO_PROBLEMS })}
        />
      </form>
    </Dialog>
  );
}

/** The draft with what a text means, or with the text as a problem. */
function withText(
  { config, problems }: SettingsDraft,
  one: NumberSwitch,
  text: string,
): SettingsDraft {
  const read = readNumber(one, text);
  const others = new Map(problems);
  others.delete(one.id);
  if ('value' in read) return { config: one.write(config, read.value), problems: others };
  return { config, problems: others.set(one.id, { text, problem: read.problem }) };
}

/** Opens the group of a field that is wrong and puts the caret into it. */
function showField(form: HTMLFormElement | null, id: string): void {
  const field = form?.querySelector<HTMLInputElement>(`[data-switch="${id}"]`);
  const group = field?.closest('details');
  if (group) group.open = true;
  field?.focus();
}

const changedIn = (
  switches: readonly AnySwitch[],
  { config, problems }: SettingsDraft,
  preset: ClusterConfig,
): number =>
  switches.filter((one) => one.read(config) !== one.read(preset) || problems.has(one.id)).length;

interface GroupProps {
  readonly title: string;
  readonly changed: number;
  /** Whether it is open at first. */
  readonly open: boolean;
  readonly children: ReactNode;
}

function Group({ title, changed, open, children }: GroupProps) {
  // Given once: from then on it is the person's.
  const [first] = useState(open || changed > 0);
  return (
    <details className={styles['group']} open={first}>
      <summary>
        {title}
        {changed > 0 ? <span>{formatCount(changed, 'change')}</span> : null}
      </summary>
      <div className={styles['fields']}>{children}</div>
    </details>
  );
}

function Actions({ refusal, onReset }: { readonly refusal: string; onReset(): void }) {
  return (
    <div className={styles['actions']}>
      <p role="alert" className={styles['refusal']}>
        {refusal}
      </p>
      <Button onClick={onReset}>Reset to defaults</Button>
      <Button kind="primary" submits>
        Apply and restart
      </Button>
    </div>
  );
}
