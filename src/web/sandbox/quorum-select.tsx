import {
  matchesQuorum,
  QUORUM_OPTIONS,
  withQuorum,
} from '../../app/sandbox/quorum/quorum-rules.ts';
import { offersQuorum } from '../../app/sandbox/sandbox-screen.ts';
import { showsStrip } from '../../app/sandbox/shown-state.ts';
import { passFocusToMain } from '../frame/bar.ts';
import { useSandbox, useSandboxState } from '../kit/hooks/sandbox.ts';
import styles from './sandbox.module.css';

interface QuorumSelectProps {
  /** The rule belongs in the strip. The steps hide that and the tools fill it, so it then joins the caption's links. */
  readonly at: 'strip' | 'caption';
  /** Shows Aurora's own rule outside the steps too, where no menu offers the others. */
  readonly showsDefault?: boolean;
}

/**
 * Choosing a write quorum replays the run to the same time with that setting. A rule other than
 * Aurora's always shows, as plain text where it cannot be changed.
 */
export function QuorumSelect({ at, showsDefault }: QuorumSelectProps) {
  const { playing, presenter } = useSandbox();
  const { player } = playing;
  const shown = useSandboxState((state) => {
    const { screen, tools, view } = state;
    if (!screen || (showsStrip(state) && !tools) !== (at === 'strip')) return null;
    const { config } = player.run().scenario;
    const index = QUORUM_OPTIONS.findIndex(([, rule]) => matchesQuorum(config, rule));
    const canChange = !view && offersQuorum(screen);
    if (index === 0 && !(canChange && (showsDefault || screen.steps))) return null;
    const [label = config.quorumModel.replace('/', ' of '), , size = label] =
      QUORUM_OPTIONS[index] ?? [];
    return { index, size, canChange };
  });
  if (!shown) return null;
  const choose = (index: number): void => {
    const rule = QUORUM_OPTIONS[index]?.[1];
    if (rule) void presenter.controls.replaceRun(withQuorum(player.run(), rule));
  };
  return (
    <div ref={passFocusToMain} className={styles['quorum']}>
      <span aria-hidden={shown.canChange}>{`Quorum ${shown.size}`}</span>
      <select
        aria-label="Write quorum"
        hidden={!shown.canChange}
        value={shown.index}
        onChange={({ target }) => choose(Number(target.value))}
      >
        {QUORUM_OPTIONS.map(([label], k) => (
          <option key={label} value={k}>
            {label}
          </option>
        ))}
        {/* No option is chosen for another rule, so that each of them can be. */}
        {shown.index < 0 ? <option value={-1} hidden /> : null}
      </select>
    </div>
  );
}
