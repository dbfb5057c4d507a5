import { type ReactNode, useEffect, useState } from 'react';
import { BROKEN_RULE_CROSS_CHECK } from '../../../../../analysis/experiments/broken/broken-report.ts';
import type { ViewAction } from '../../../../../app/store/look.ts';
import {
  buildCounterexamplePicture,
  type CounterexamplePicture,
  type StepHitTarget,
} from '../../../../../graphics/scene/experiments/broken-picture.ts';
import { usePage } from '../../../hooks/page.ts';
import { Button } from '../../../kit/button.tsx';
import { Buttons, Fold } from '../../frame/panel.tsx';
import { ViewPicture } from '../../frame/view-picture.tsx';
import styles from '../lab.module.css';
import { nextChartTargetForKey } from '../next-spot.ts';
import { ExperimentLayout } from '../question.tsx';
import { BrokenLines } from './broken-lines.tsx';
import { BreakableRules } from './broken-rules.tsx';
import { describeCounterexample, triedText } from './broken-words.ts';
import { useBroken } from './use-broken.ts';

/** A rule is broken, and the shortest run that suffers from it stands beside the same acts with the rule. */
export function BrokenQuestion() {
  const { story, open } = useBroken();
  const [selection, choose] = useState<{
    readonly of: unknown;
    readonly hitTarget: StepHitTarget;
  } | null>(null);
  // In another picture it is nowhere.
  const cursor = selection && selection.of === story ? selection.hitTarget : null;
  const onKey = (key: string, { hitTargets }: CounterexamplePicture): boolean => {
    if (key === 'Enter' && cursor) open(cursor.run, cursor.step);
    const next = nextChartTargetForKey(key, cursor?.id ?? null, hitTargets);
    if (next) choose({ of: story, hitTarget: next });
    return next !== undefined || key === 'Enter';
  };
  return (
    <BrokenFrame>
      {story === null ? null : (
        <div className={styles['room']}>
          <ViewPicture<CounterexamplePicture>
            label="The same actions with the rule broken and in place"
            hint="Arrow keys move between steps; Enter opens the run at that step."
            reading={cursor?.name ?? null}
            onKey={({ key }, picture) => onKey(key, picture)}
            onPress={(hitTarget) => {
              const { run, step } = hitTarget as StepHitTarget;
              open(run, step);
              return true;
            }}
            draw={(viewport) => buildCounterexamplePicture(story, cursor?.id ?? null, viewport)}
          />
        </div>
      )}
    </BrokenFrame>
  );
}

/** The rule, what comes of it so far, and the rules to choose from, around a picture or a table. */
export function BrokenFrame({ children }: { readonly children: ReactNode }) {
  const { links } = usePage();
  const used = useBroken();
  const { rule, search, shortening, story } = used;
  const isOfThis = search.setup?.rule === rule.id;
  const { done, size } = shortening;
  const stall = isOfThis ? search.result?.stall : undefined;
  // It begins by itself, as every question does.
  useEffect(() => {
    if (!isOfThis) used.begin(rule);
  });
  return (
    <ExperimentLayout
      question={`${rule.title}. ${rule.says}`}
      answer={story ? describeCounterexample(story) : awaitedText(used)}
      action={primaryAction(used)}
      progress={
        isOfThis && shortening.isRunning ? (
          <progress aria-label="Minimizing the failing run" value={done} max={size} />
        ) : null
      }
      problem={
        search.error ?? shortening.error ?? (stall ? `A run was skipped: ${stall.message}` : null)
      }
      stall={stall}
      tried={isOfThis ? triedText(search) : ''}
      check={story && BROKEN_RULE_CROSS_CHECK}
      settings={
        <>
          <BreakableRules />
          {story ? (
            <Buttons name="Failing run">
              <Button onClick={() => void links.copyFragment(story.link)}>Copy link</Button>
            </Buttons>
          ) : null}
          {story ? (
            <Fold name="Step by step">
              <BrokenLines story={story} />
            </Fold>
          ) : null}
        </>
      }
    >
      {children}
    </ExperimentLayout>
  );
}

type Used = ReturnType<typeof useBroken>;

function awaitedText({ rule, search, shortening }: Used): string {
  if (search.setup?.rule !== rule.id || search.isRunning)
    return 'Searching for a run that fails without this rule.';
  if (shortening.isRunning) return 'Found a failing run. Reducing it to the fewest actions.';
  if (search.result === null) return 'What would go wrong without this rule?';
  if (search.result.failed.length > 0)
    return 'A run failed, but the search was stopped before it was minimized.';
  return 'No run has failed so far.';
}

/** Begins the search, stops it, or plays what it found. */
function primaryAction({ rule, search, shortening, story, begin, stop, play }: Used): ViewAction {
  const isOfThis = search.setup?.rule === rule.id;
  if (isOfThis && (search.isRunning || shortening.isRunning)) return { label: 'Stop', run: stop };
  if (isOfThis && story !== null) return { label: 'Play the failure', run: play };
  return { label: 'Break the rule', run: () => begin(rule) };
}
