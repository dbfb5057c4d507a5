import type { Command, CommandGroup } from '../../../app/commands/command.ts';
import { Dialog } from '../../kit/dialog.tsx';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { formatShortcut, isApplePlatform } from '../../kit/key-press.ts';
import styles from './help.module.css';
import { hasKeys, listedCommands } from './listed-commands.ts';
import { ReferenceLinks } from './reference-links.tsx';

const GROUPS: readonly (readonly [CommandGroup, heading: string])[] = [
  ['Time', 'Playback'],
  ['Workload', 'Workload'],
  ['Fault', 'Faults'],
  ['Inspect', 'Views and selection'],
  ['Lessons', 'Lessons'],
  ['Copy', 'Sharing'],
  ['Page', 'General'],
];

/** The list comes from the command registry that also handles the keys. */
export function HelpDialog() {
  const { commands } = usePage();
  const singleKeys = useAppState((state) => state.settings.singleKeys);
  return (
    <Dialog title="Keyboard shortcuts" wide>
      {singleKeys ? null : (
        <p>
          Single-key shortcuts are turned off in Settings. Only {isApplePlatform ? 'Cmd' : 'Ctrl'}{' '}
          shortcuts, F2, F6, and Esc work.
        </p>
      )}
      <ReferenceLinks />
      <div className={styles['groups']}>
        {GROUPS.map(([group, heading]) => (
          <section key={group} className={styles['group']}>
            <h3>{heading}</h3>
            <dl>
              {listedCommands(commands).map(
                (command) =>
                  command.group === group && <Shortcuts key={command.id} command={command} />,
              )}
            </dl>
          </section>
        ))}
      </div>
      <p className={styles['note']}>
        In the diagram, the arrow keys move between items. Enter does what a click does, so it kills
        or restarts a machine or a zone. With all tools, V selects the item instead, and Home and
        End go to the first and last of its kind. Single-key shortcuts are ignored while you type.
      </p>
    </Dialog>
  );
}

function Shortcuts({ command }: { readonly command: Command }) {
  const { stageKeys = [], timelineKeys = [] } = command;
  return (
    <div>
      <dt>{command.title()}</dt>
      <dd>
        {[...command.keys, ...stageKeys].map((keys) => (
          <kbd translate="no" key={keys}>
            {formatShortcut(keys)}
          </kbd>
        ))}
        {hasKeys(command) ? null : <span>via Search</span>}
        {timelineKeys
          .filter((keys) => !stageKeys.includes(keys))
          .map((keys) => (
            <span key={keys}>
              <kbd translate="no">{keys.replace('Arrow', '')}</kbd> on the timeline
            </span>
          ))}
      </dd>
    </div>
  );
}
