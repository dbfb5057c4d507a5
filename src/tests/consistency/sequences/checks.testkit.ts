import { SAMPLE_OUTPUTS } from '../../../analysis/drill/samples.ts';
import { readCount, showsAckQuorum } from '../../../graphics/scene/texts.testkit.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { minQuorumSize } from '../../../sim/aurora/volume/quorum.ts';
import { spellNumber } from '../../../text/format.ts';
import { findFalseClaims } from './caption-checks.testkit.ts';
import {
  BACK_TO_SQL,
  type Fault,
  type Screen,
  type ScreenSummary,
  SUGGESTED_ACTION,
} from './driver.testkit.ts';
import { findPanelDisagreements } from './panel-checks.testkit.ts';
import { findFalseVerdicts } from './verdict-checks.testkit.ts';

/** The controls that lead to the first screen. */
const HOME = /^Redoscope|^Your write/;
export const STEP =
  /^(Step through a write|Next step|Next write|Next statement|Crash the writer|Read it (back|again)|Follow it to the page|Write another|Resume)$/;
const FORWARD =
  /^(Play|Pause|Replay|Try another|Finish|Crash the writer|Kill .*|Restart .*|Next.*|.*\?)$/;
const BROKEN_TEXT = /\b(undefined|null|NaN|Infinity)\b|\[object /;

const startsDrill = (name: string): boolean =>
  /drill/i.test(name) || Object.values(SAMPLE_OUTPUTS).some(({ label }) => label === name);

/** The parts of a screen that two screens can be compared by, from coarse to fine. */
const ASPECTS = {
  screen: ({ kind, place }: ScreenSummary) => `${kind} ${place}`.trim(),
  position: ({ position }: ScreenSummary) => `${position.timeUs} µs, event ${position.n}`,
  events: ({ hash }: ScreenSummary) => hash,
  steps: ({ steps }: ScreenSummary) => steps.join(', '),
  caption: ({ headline, detail }: ScreenSummary) => `${headline} ${detail}`,
  picture: ({ description }: ScreenSummary) => description,
};
type Aspect = keyof typeof ASPECTS;
const ALL_ASPECTS = Object.keys(ASPECTS) as readonly Aspect[];

export const isSame = (a: ScreenSummary, b: ScreenSummary, aspect: Aspect): boolean =>
  ASPECTS[aspect](a) === ASPECTS[aspect](b);

/** During playback, the workbench updates its text rarely, and a question holds its last caption. */
const isTextCurrent = ({ kind, isPlaying }: ScreenSummary): boolean =>
  (kind !== 'workbench' && kind !== 'question') || !isPlaying;

/** A summary replaces the sender's caption, and with it the picture's highlight. */
const withoutCaption = (screen: ScreenSummary): ScreenSummary => ({
  ...screen,
  isSummary: false,
  headline: '',
  detail: '',
  description: screen.description.replace(/Highlighted.*?[.?!] /, ''),
});

const restoredAspects = ({ kind }: ScreenSummary): readonly Aspect[] =>
  ['page', 'course'].includes(kind) ? ['screen'] : ALL_ASPECTS;

/** Reports the first aspect in which `actual`, the result of `action`, differs from `expected`. */
export function compareScreens(
  action: string,
  expected: ScreenSummary,
  actual: ScreenSummary,
  aspects: readonly Aspect[] = restoredAspects(expected),
): readonly Fault[] {
  // A link to one moment or to the course leaves the tour behind.
  if (!/^shared link|the course$/.test(action) && expected.tourCaption !== actual.tourCaption)
    return [{ kind: `${action}: wrong moment of the tour`, message: actual.tourCaption }];
  if (expected.isSummary !== actual.isSummary)
    return compareScreens(action, withoutCaption(expected), withoutCaption(actual), aspects);
  // A puzzle's Check that finds no solution changes nothing, so no link holds its result.
  const isCheckResult = expected.detail.startsWith('Looking ahead: ');
  // An opened machine's caption names the row's values only while playback is paused.
  const differsByPause =
    expected.isPlaying !== actual.isPlaying &&
    expected.headline === actual.headline &&
    expected.description.includes('Inside ');
  const hasText =
    isTextCurrent(expected) && isTextCurrent(actual) && !isCheckResult && !differsByPause;
  // A link to a step of “Show me” opens at the step's end.
  const isMidStep = expected.kind === 'practice' && expected.isPlaying;
  // A held caption keeps its subject in the picture, but not the subject's label.
  const isHeld = expected.kind === 'question' && (expected.isPlaying || actual.isPlaying);
  const comparable = (screen: ScreenSummary) => (isHeld ? withoutCaption(screen) : screen);
  const aspect = aspects
    .filter((each) => !isMidStep || !['position', 'events'].includes(each))
    .filter((each) => each !== 'caption' || hasText)
    .find((each) => !isSame(comparable(expected), comparable(actual), each));
  if (!aspect) return [];
  return [
    {
      kind: `${action}: wrong ${aspect} (${expected.kind})`,
      message: `expected “${ASPECTS[aspect](expected)}”, got “${ASPECTS[aspect](actual)}”`,
    },
  ];
}

/** Returns the text of the picture's item with this ID, or undefined if it has none. */
const drawnText = ({ picture }: Screen, id: string): string | undefined =>
  picture.flatMap((item) => (item.kind === 'text' && item.id === id ? item.text : []))[0];

const drawnTexts = ({ picture }: Screen): readonly string[] =>
  picture.flatMap((item) => (item.kind === 'text' ? item.text : []));

/** Returns the number of acks in the writer's count, or null unless it counts one set of acks. */
function drawnAcks(screen: Screen): number | null {
  const isOneSet = drawnText(screen, 'seat1:.count') === undefined;
  const reading = readCount(screen.picture);
  return isOneSet && /ack/.test(reading) ? Number.parseInt(reading, 10) : null;
}

/** A number of acks that have arrived. A rule, such as "needs four acks", is not a count. */
const ACKS_IN_HEADLINE =
  /(?:^|\b(?:at|has|with|only) )(\d|one|two|three|four|five|six)(?: of \w+)? acks?\b/i;

// The checks read the engine's raw states, so that they share no status code with the screens.
const isRunning = ({ state }: { readonly state: string }): boolean =>
  !['down', 'lost', 'restarting'].includes(state);
const nodesOf = ({ hosts, instances }: ClusterView) => [...hosts, ...instances];
const hasWriter = ({ instances }: ClusterView): boolean =>
  instances.some((each) => each.role === 'writer' && isRunning(each));
const canWrite = ({ groups }: ClusterView): boolean => groups.every(({ writesOk }) => writesOk);

/** Claims that a headline can make, each with the condition under which it is true. */
const CLAIMS: readonly (readonly [RegExp, (view: ClusterView, subject: string) => boolean])[] = [
  [/writes continue\b/i, (view) => canWrite(view) && hasWriter(view)],
  [/writes stop\b/i, (view) => !canWrite(view) || !hasWriter(view)],
  [/the writer is down/i, ({ instances }) => !instances.every(isRunning)],
  [
    /\b([ABCR]\d) is down/,
    (view, id) => nodesOf(view).some((node) => node.id === id && !isRunning(node)),
  ],
  [
    /\b([ABCR]\d) is (?:back|now the writer)/,
    (view, id) => nodesOf(view).some((node) => node.id === id && isRunning(node)),
  ],
  [
    /Zone ([ABC]) is down/,
    ({ hosts }, az) => !hosts.some((host) => host.az === az && isRunning(host)),
  ],
  [
    /^(\w+) nodes? left/,
    ({ groups, hosts }, count) =>
      groups.some(({ segments, places }) => {
        // A spare that is still copying is not one of the nodes that are left.
        const complete = segments.filter(({ id }) =>
          places.every(({ replacement }) => replacement?.segment !== id || replacement.hydrated),
        );
        const members = hosts.filter(({ id }) => complete.some(({ host }) => host === id));
        const left = members.filter((host) => isRunning(host) && !host.isolated).length;
        return count.toLowerCase().replace(/^no$/, spellNumber(0)) === spellNumber(left);
      }),
  ],
];

/** Each check yields a message for every violation. Its key is the kind of fault. */
const CHECKS: Readonly<Record<string, (screen: Screen) => Iterable<string>>> = {
  error: ({ errors }) => errors,
  'broken text': (screen) =>
    [screen.headline, screen.detail, screen.description, ...drawnTexts(screen)].filter((text) =>
      BROKEN_TEXT.test(text),
    ),
  'a SELECT contradicts the verdict': (screen) =>
    isTextCurrent(screen) ? findFalseVerdicts(screen) : [],
  'a panel contradicts the picture': (screen) => findPanelDisagreements(screen),
  *'no way home'({ kind, place, controls }) {
    if (kind !== 'first screen' && !controls.some((name) => HOME.test(name))) yield place;
  },
  *'no way forward'({ kind, controls, headline }) {
    const leadsOn = (name: string): boolean =>
      kind === 'first screen'
        ? STEP.test(name) || name === SUGGESTED_ACTION || name === BACK_TO_SQL
        : name === SUGGESTED_ACTION || FORWARD.test(name) || startsDrill(name);
    if (!controls.some(leadsOn) && !controls.includes('Leave tour')) yield headline;
  },
  *'the headline contradicts the engine'(screen) {
    if (!isTextCurrent(screen) || screen.kind === 'incident') return;
    for (const [pattern, isTrue] of CLAIMS) {
      const claim = pattern.exec(screen.headline);
      if (claim && !isTrue(screen.view, claim[1] ?? '')) yield screen.headline;
    }
  },
  *'the picture hides the group that holds back the VDL'({ view, group, kind, place, steps }) {
    // A chapter or a stepped request chooses its own group.
    const isAutomatic = kind === 'first screen' ? steps.length === 0 : /^\w+ $/.test(place);
    const { blockingRecord } = view.volume;
    if (isAutomatic && group !== undefined && blockingRecord && canWrite(view))
      if (group !== blockingRecord.group) yield `PG ${group}, not PG ${blockingRecord.group}`;
  },
  *'an accessible name contradicts the engine'(screen) {
    if (!isTextCurrent(screen)) return;
    for (const node of nodesOf(screen.view)) {
      // A failover's target can be killed while it restarts.
      const verb = isRunning(node) || 'promotion' in node ? 'Restart' : 'Kill';
      const status = isRunning(node) ? 'down' : 'healthy';
      const fact = `${node.id} is ${node.state}`;
      if (screen.controls.includes(`${verb} ${node.id}`)) yield `“${verb} ${node.id}”, but ${fact}`;
      if (screen.description.includes(`${node.id} ${status}`))
        yield `“${screen.description}”, but ${fact}`;
    }
  },
  *'the picture contradicts the engine'(screen) {
    if (screen.kind !== 'first screen') return;
    for (const { id, state } of screen.view.hosts) {
      const label = drawnText(screen, `${id}.state`);
      const isHatched = screen.picture.some((item) => item.id === `${id}.down`);
      const isDrawn = drawnTexts(screen).includes(id);
      if (isDrawn && (state === 'down' ? label !== 'down' && !isHatched : label === 'down'))
        yield `${id} is ${state}, but labeled “${label ?? ''}”`;
    }
  },
  *'a dead instance confirms a commit'({ view, run, picture }) {
    const killUs = run.interventions.findLast(
      ({ at, act }) => act.op.startsWith('crash') && at.timeUs <= view.timeUs,
    )?.at.timeUs;
    for (const { id, kind, from, sentUs } of view.flights) {
      const isDown = view.instances.some((each) => each.id === from && each.state === 'down');
      if (kind !== 'reply' || !isDown || killUs === undefined || sentUs <= killUs) continue;
      if (picture.some((item) => item.id === `${id}.check`))
        yield `the connection error from ${from} has a check mark`;
    }
  },
  *'the picture contradicts its accessible name'(screen) {
    const [described, acks, needed] = /has (\d+) of (\d+) acks/.exec(screen.description) ?? [];
    const drawn = readCount(screen.picture);
    if (
      described &&
      drawnAcks(screen) !== null &&
      !new RegExp(`^${acks} acks?(, needs ${needed})?$`).test(drawn)
    )
      yield `“${drawn}” is described as “${described}”`;
  },
  *'the count calls a write durable without a quorum'(screen) {
    const acks = drawnAcks(screen);
    const needed = Math.min(...screen.view.groups.map(({ write }) => minQuorumSize(write)));
    if (acks !== null && acks < needed && showsAckQuorum(screen.picture))
      yield `${acks} acks, but a quorum needs ${needed}`;
  },
  *'the count contradicts the acks in the headline'(screen) {
    const acks = drawnAcks(screen);
    const said = ACKS_IN_HEADLINE.exec(screen.headline)?.[1]?.toLowerCase();
    if (
      isTextCurrent(screen) &&
      acks !== null &&
      said &&
      ![`${acks}`, spellNumber(acks)].includes(said)
    )
      yield `${acks} above “${screen.headline}”`;
  },
  *'the picture contradicts the headline'(screen) {
    // A headline may add that the stepped write became durable before writes stopped.
    const isBlocked =
      /writes stop\b(?!, but this one stays)|Writes are blocked: the write quorum/.test(
        screen.headline,
      );
    const hasHexagon = screen.kind === 'first screen' || /^cluster/i.test(screen.place);
    if (
      isTextCurrent(screen) &&
      hasHexagon &&
      isBlocked &&
      showsAckQuorum(screen.picture) &&
      /is durable/.test(screen.description)
    )
      yield `a durable count beside “${screen.headline}”`;
  },
};

/** Runs the checks that every screen must pass. */
export function checkScreen(screen: Screen): readonly Fault[] {
  const falseClaims = isTextCurrent(screen) ? [...findFalseClaims(screen)] : [];
  return [
    ...Object.entries(CHECKS).flatMap(([kind, check]) =>
      [...check(screen)].map((message) => ({ kind, message })),
    ),
    ...falseClaims.map((kind) => ({ kind, message: `${screen.headline} ${screen.detail}` })),
  ].map(({ kind, message }) => ({ kind: `${kind} (${screen.kind})`, message }));
}
