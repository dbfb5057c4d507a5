import type { ClusterOptions, Opened } from '../../../analysis/cluster/options.ts';
import { hasTiles, openGroup } from '../../../analysis/cluster/tiles/has-tiles.ts';
import { hasCommitted } from '../../../analysis/requests/write/write-outcome.ts';
import { hasLostWriter } from '../../../analysis/writes/write-progress.ts';
import { READ_PICTURE } from '../../../lessons/captions/library/read.ts';
import { type StepCaption, WRITE_PICTURE } from '../../../lessons/captions/library/step.ts';
import { betweenStepsCaption } from '../../../lessons/captions/stepper/between-steps.ts';
import { coalescingCaption } from '../../../lessons/captions/stepper/coalescing-captions.ts';
import { destroyedWriteCaption, findLostGroup } from '../../../lessons/captions/stepper/disks.ts';
import { actionAtEnd } from '../../../lessons/captions/stepper/end-action.ts';
import { reopenedCaption } from '../../../lessons/captions/stepper/failover-captions.ts';
import { libraryStepAt } from '../../../lessons/captions/stepper/library-step.ts';
import { gossipArrows } from '../../../lessons/captions/stepper/loss-captions.ts';
import { readStepCaption } from '../../../lessons/captions/stepper/read-captions.ts';
import {
  type AnyMoment,
  isReadMoment,
  isWriteMoment,
  keywordOf,
  type ReadMoment,
  type WriteMoment,
  writeOf,
} from '../../../lessons/captions/stepper/step-moment.ts';
import { typedCaption } from '../../../lessons/captions/stepper/typed-captions.ts';
import { isReadersWrite } from '../../../lessons/captions/stepper/word-acts.ts';
import { writeStepCaption } from '../../../lessons/captions/stepper/write/write-captions.ts';
import { storyPlace } from '../../../lessons/course/story-place.ts';
import { isInvitedCrash, withCrashPrompt } from '../../../lessons/story/your-write/crash.ts';
import { comparePositions } from '../../../sim/engine/time.ts';
import { hostOf } from '../../../status/components/groups.ts';
import { captionOfLine } from '../../../text/action-line.ts';
import type { ActionLine } from '../../../text/caption.ts';
import { inTransit } from '../../../text/subject.ts';
import { quoteWord } from '../../../text/word.ts';
import type { LazyStepper } from '../../stepper/lazy-stepper.ts';
import { type StepAction, stepPlace } from '../../stepper/step-place.ts';
import type { Stepper } from '../../stepper/stepper.ts';
import { hasFailure, type SandboxScreen, type ScreenContent } from '../sandbox-screen.ts';

const BACK_TO_SQL = 'Back to the SQL';

/** Returns the storage node that is reconstructing the page, or has just done so. */
function reconstructingNode({ view, group, request: { page, steps } }: ReadMoment): Opened | null {
  if (!page) return null;
  const { segment, instance, page: no } = page.shown;
  const kind = steps.at(-1)?.kind;
  const isLoading = view.rebuilds.some(
    (each) => each.segment === segment && each.page === no && each.instance === instance,
  );
  return isLoading || kind === 'base' || kind === 'built'
    ? { id: hostOf(group, segment), page: no }
    : null;
}

function linksFor(stepper: Stepper, step: AnyMoment, action: StepAction): SandboxScreen['links'] {
  const write = writeOf(step);
  const isDisturbed = !!write && (hasLostWriter(write) || !!write.losses);
  const isAffected = step.act !== null || hasFailure(step) || isDisturbed;
  const [act, start] = [stepper.undoableAct(), write?.stages[0] ?? step.request.steps[0]?.at];
  // Undoing an earlier act would also discard the request on screen.
  const canUndo = act && start && comparePositions(act.at, start) >= 0;
  const hasEnded =
    ['coalesce', 'resume'].includes(action.kind) &&
    !step.act &&
    !step.isStuck &&
    !findLostGroup(step);
  // The story's own crash is no mistake, and Previous step returns from it.
  const isPlanned = act && !step.isTyped && !step.isStuck && isInvitedCrash(act, step);
  if (isAffected && canUndo && !hasEnded && !isPlanned) return ['undo'];
  return ['write', 'resume'].includes(action.kind) && !step.isStuck ? ['questions'] : [];
}

const awaitsVerdict = (step: WriteMoment): boolean =>
  !step.act &&
  hasLostWriter(step.request) &&
  hasCommitted(step.request) &&
  actionAtEnd(step) === 'read';

/** The word's record stays in view, because later writes would leave it only in the dead nodes' logs. */
const writeReadBack = ({ request: { write, wordWrite } }: ReadMoment) =>
  write ?? (wordWrite?.isDurable ? wordWrite : null);

function contentOf(
  step: AnyMoment,
): Pick<ScreenContent, 'moment' | 'options'> & { caption: StepCaption } {
  const { view, group, eventsNewestFirst, inspect } = step;
  const source = { view, group, write: writeOf(step), page: null, eventsNewestFirst, inspect };
  const picture = libraryStepAt(step)?.picture;
  if (isWriteMoment(step))
    return {
      moment: source,
      options: { ...(picture ?? WRITE_PICTURE), copies: gossipArrows(step) },
      caption: awaitsVerdict(step) ? reopenedCaption(step) : writeStepCaption(step),
    };
  const { select } = step.request;
  if (isReadMoment(step))
    return {
      moment: {
        ...source,
        write: writeReadBack(step),
        select,
        page: step.request.page?.shown ?? null,
      },
      options: { ...(picture ?? READ_PICTURE), opened: reconstructingNode(step) },
      caption: readStepCaption(step),
    };
  return {
    moment: { ...source, select },
    options: picture ?? READ_PICTURE,
    caption: coalescingCaption(step),
  };
}

/** Tiles have no pages, so a step about the pages on disk opens their protection group. */
function withPagesInView(step: AnyMoment, options: ClusterOptions, { subject }: StepCaption) {
  const isCoalescing = !isWriteMoment(step) && !isReadMoment(step);
  const isAboutPages = isCoalescing || subject.parts.includes('pages');
  return isAboutPages && step.inspect(({ network }) => hasTiles(network.cluster.config))
    ? { ...options, opened: options.opened ?? openGroup(step.group.id) }
    : options;
}

/** Between two steps, nothing is labeled, because a label would cover what moves. */
function captionAt(
  step: AnyMoment,
  general: StepCaption,
  isTouch: boolean,
): ScreenContent['caption'] {
  const { sinceStep, isTyped } = step;
  const own = isTyped ? typedCaption(step, general) : general;
  if (!sinceStep || step.act || step.isStuck) return own;
  // The answer to a fault stays until the next step.
  const answered = sinceStep.fault && { ...step, act: sinceStep.fault };
  const caption = answered
    ? captionAt(answered, contentOf(answered).caption, isTouch)
    : betweenStepsCaption(step);
  if (!caption) return own;
  const prompt = `${isTouch ? 'Tap' : 'Click'} a node to kill it at this moment.`;
  return answered ? { ...caption, subject: inTransit(caption.subject) } : { ...caption, prompt };
}

/** The steps say so if they are not about the word that the reader typed. */
function withUnsentWord(caption: ScreenContent['caption'], stepper: Stepper) {
  const word = stepper.unsentWord();
  if (!word) return caption;
  const notice = `${quoteWord(word)} has no row in shop.orders, so this is another write.`;
  return { ...caption, detail: `${notice} ${caption.detail}` };
}

function titleOf(step: AnyMoment): string {
  if (step.isTyped) return `Follow your ${keywordOf(step)}`;
  return writeOf(step) ? 'Follow a write' : 'Follow a read';
}

export function steppingScreen(
  stepper: Stepper,
  step: AnyMoment,
  isTouch: boolean,
  exits: Pick<LazyStepper, 'leadsToSql' | 'coveredView'>,
): ScreenContent {
  const leadsToSql = exits.leadsToSql();
  const action = stepper.nextAction();
  const [{ isTyped }, write] = [step, writeOf(step)];
  const returnsToSql = leadsToSql && action.kind === 'return';
  const exitLabel = leadsToSql ? BACK_TO_SQL : `Back to ${exits.coveredView?.() ?? 'live'}`;
  const steps = {
    story: write && isReadersWrite(write) && !isTyped ? storyPlace('your-write') : null,
    title: titleOf(step),
    ...stepPlace(action, step),
    action: action.kind,
    ...(returnsToSql && { label: BACK_TO_SQL }),
    exitLabel: returnsToSql ? null : exitLabel,
    isTyped,
    canGoBack: stepper.canGoBack(),
    followsFailover: isWriteMoment(step) && hasLostWriter(step.request),
  };
  const content = contentOf(step);
  const usual = destroyedWriteCaption(step) ?? captionAt(step, content.caption, isTouch);
  const own = withUnsentWord(usual, stepper);
  const caption = action.kind === 'crash' ? withCrashPrompt(own, action.target, isTouch) : own;
  const options = withPagesInView(step, content.options, content.caption);
  const again = stepper.canReadAgain() ? (['read again'] as const) : [];
  const links = [...again, ...linksFor(stepper, step, action)];
  return { ...content, options, caption, links, steps };
}

/**
 * Returns the screen on the way to a step. The picture moves under the line, while the controls
 * stay as they were at the press, so that none changes under the pointer.
 */
export function playingScreen(
  current: ScreenContent,
  previous: ScreenContent | null,
  line: ActionLine | null,
): ScreenContent {
  const { links, steps } = previous?.steps ? previous : current;
  const { caption } = current;
  return {
    ...current,
    links,
    steps,
    caption: line ? captionOfLine(line, caption.subject) : caption,
  };
}
