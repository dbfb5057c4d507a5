/**
 * The scenario settings dialog, which edits a draft of the run's `ClusterConfig`.
 * `setting-definitions.ts` defines the kinds of setting (number, toggle and choice) and converts
 * between stored and displayed units. `setting-groups.ts` lists the settings, and `fields.tsx`
 * renders them and the deliberate protocol bugs.
 */

import { type ReactNode, type SyntheticEvent, useRef, useState } from 'react';
import { REPLAY_WITH_CURRENT_ENGINE_LABEL } from '../../../app/run/current-engine.ts';
import { openWhenPrepared } from '../../../app/run/large-run.ts';
import { OLDER_ENGINE_NOTICE } from '../../../scenario/links/engine-notice.ts';
import { presetConfig, reconfigureRun } from '../../../scenario/reconfigure.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { ENGINE_VERSION } from '../../../sim/aurora/settings/engine-version.ts';
import { formatCount } from '../../../text/format.ts';
import { Button } from '../../kit/button.tsx';
import { Dialog } from '../../kit/dialog.tsx';
import { usePage } from '../../kit/hooks/page.ts';
import { ProtocolMutationOptions, SettingField, type SettingsDraft } from './fields.tsx';
import styles from './scenario-settings.module.css';
import { type AnySetting, type NumberSetting, parseNumberSetting } from './setting-definitions.ts';
import { SETTING_GROUPS } from './setting-groups.ts';
import { unchangedDraft, useSettingsDraft } from './use-settings-draft.ts';

/** Applying the settings restarts the run with the same seed and interventions. */
export function ScenarioSettingsDialog() {
  const { player, director, store } = usePage().app;
  const form = useRef<HTMLFormElement>(null);
  const preset = presetConfig(player.run());
  const { draft, setDraft, isRestored, discard, forget } = useSettingsDraft();
  const [error, setError] = useState('');
  const write = (config: ClusterConfig): void => setDraft((old) => ({ ...old, config }));
  const onText = (setting: NumberSetting, text: string): void =>
    setDraft((old) => applyTextInput(old, setting, text));

  const isChanged = ({ id, read }: AnySetting): boolean =>
    read(draft.config) !== read(preset) || draft.problems.has(id);
  const apply = (event: SyntheticEvent): void => {
    event.preventDefault();
    const [invalidId] = draft.problems.keys();
    if (invalidId === undefined) return void restartWith(draft.config);
    setError('One of the values is invalid.');
    focusField(form.current, invalidId);
  };

  const restartWith = (config: ClusterConfig): void => {
    const result = reconfigureRun(player.run(), config);
    if (!result.ok) return void setError(result.problem);
    const run = result.value.value;
    const wasPlaying = player.state() === 'playing';
    store.getState().openDialog(null);
    void openWhenPrepared(run, () => {
      forget();
      player.replaceRun(run);
      if (wasPlaying) director.play();
      store.getState().toast('Restarted the run with the new settings', { action: 'undo' });
    });
  };

  return (
    <Dialog title="Scenario settings" wide>
      <form ref={form} className={styles['form']} onSubmit={apply}>
        <p className={styles['intro']}>
          Applying changes restarts “{player.run().scenario.title}” with the same seed and the same
          actions. Links and saved files include your changes.
        </p>
        {isRestored ? (
          <div className={styles['notice']}>
            <p>These settings include your earlier changes, which have not been applied.</p>
            <Button onClick={discard}>Discard changes</Button>
          </div>
        ) : null}
        {draft.config.deployment ? (
          <p className={styles['intro']}>
            This run has a deployment, which sets each instance’s zone, promotion tier and size. The
            sizes override “vCPUs per instance”. To change the deployment, edit the scenario file.
          </p>
        ) : null}
        {draft.config.application ? (
          <p className={styles['intro']}>
            This run has an application, which sends requests in addition to the workload. To change
            it, edit the scenario file.
          </p>
        ) : null}
        {draft.config.engine === ENGINE_VERSION ? null : (
          <div className={styles['notice']}>
            <p>{OLDER_ENGINE_NOTICE}</p>
            <Button onClick={() => restartWith({ ...draft.config, engine: ENGINE_VERSION })}>
              {REPLAY_WITH_CURRENT_ENGINE_LABEL}
            </Button>
          </div>
        )}
        {SETTING_GROUPS.map(({ title, settings }, index) => (
          <Group
            key={title}
            title={title}
            changed={settings.filter(isChanged).length}
            open={index === 0}
          >
            {settings.map((setting) => (
              <SettingField
                key={setting.id}
                {...{ setting, draft, preset }}
                onChange={write}
                onText={onText}
              />
            ))}
          </Group>
        ))}
        <Group title="Deliberately break a protocol rule" changed={draft.config.mutations.length}>
          <ProtocolMutationOptions draft={draft} onChange={write} />
        </Group>
        <Actions error={error} onReset={() => setDraft(unchangedDraft(preset))} />
      </form>
    </Dialog>
  );
}

function applyTextInput(
  { config, problems }: SettingsDraft,
  setting: NumberSetting,
  text: string,
): SettingsDraft {
  const parsed = parseNumberSetting(setting, text);
  const others = new Map(problems);
  others.delete(setting.id);
  if ('value' in parsed) return { config: setting.write(config, parsed.value), problems: others };
  return { config, problems: others.set(setting.id, { text, problem: parsed.problem }) };
}

/** Expands the group that contains the given field and focuses the field. */
function focusField(form: HTMLFormElement | null, id: string): void {
  const field = form?.querySelector<HTMLInputElement>(`[data-switch="${id}"]`);
  const group = field?.closest('details');
  if (group) group.open = true;
  field?.focus();
}

interface GroupProps {
  readonly title: string;
  readonly changed: number;
  /** True if the group starts expanded. */
  readonly open?: boolean;
  readonly children: ReactNode;
}

function Group({ title, changed, open, children }: GroupProps) {
  // Compute the open state only once, so that later renders do not override the user's toggling.
  const [initiallyOpen] = useState(open || changed > 0);
  return (
    <details className={styles['group']} open={initiallyOpen}>
      <summary>
        {title}
        {changed > 0 ? <span>{formatCount(changed, 'change')}</span> : null}
      </summary>
      <div className={styles['fields']}>{children}</div>
    </details>
  );
}

function Actions({ error, onReset }: { readonly error: string; onReset(): void }) {
  return (
    <div className={styles['actions']}>
      <p role="alert" className={styles['error']}>
        {error}
      </p>
      <Button onClick={onReset}>Reset to defaults</Button>
      <Button kind="primary" isSubmit>
        Apply and restart
      </Button>
    </div>
  );
}
