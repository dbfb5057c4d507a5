import { existsSync } from 'node:fs';
import { posix } from 'node:path';
import { normalizePath } from 'vite';

/**
 * The chunks that routes are made of, each with the files or folders that it starts from, relative
 * to `src`. A chunk also takes every dependency that no earlier chunk has, which avoids many small
 * requests. The bundler splits the rest at each `import()`. `e2e/startup/routes.slow.spec.ts` fails if a
 * first picture needs a later request.
 */
const CHUNKS: Readonly<Record<string, readonly string[]>> = {
  main: [
    'main.ts',
    // Putting these style sheets in one chunk lets the page start with a single CSS file.
    ...['page', 'grid', 'button', 'header', 'caption', 'bar', 'step-bar', 'playback-bar'].map(
      (name) => `web/frame/${name}.module.css`,
    ),
    ...['web/sandbox/sandbox.module.css', 'graphics/host/picture.module.css'],
    ...['web/sandbox/bar/sandbox-bar.module.css', 'web/sandbox/volume/volume.module.css'],
    'web/picture/map.module.css',
    // `links` would otherwise hold up `app` with a request for 2 kB of styles.
    ...['web/frame/seek-progress.module.css', 'web/tours/tour-bar.module.css'],
    // `route` shares these with the simulator, and must not wait for it.
    ...['base/memoize.ts', 'sim/engine/assert.ts', 'sim/engine/result.ts'],
    // It shares this with `player`, which must not wait for it.
    'web/shell/module-of.ts',
  ],
  route: ['web/shell/prefetch.ts'],
  database: ['sim/database/advance.ts', 'sim/engine/kernel/kernel.ts'],
  simulator: ['scenario/open.ts'],
  playback: [
    'app/sandbox/sandbox-player.ts',
    // A link's head start shares these with `player`, and must not wait for it.
    ...['diagnose', 'condition', 'wait-conditions'].map((name) => `status/cluster/${name}.ts`),
    ...['status/components/repair-outlook.ts', 'status/components/empty-nodes.ts'],
    ...['analysis/wording/causes.ts', 'analysis/wording/repair.ts'],
    ...['text/subject.ts', 'text/time.ts', '../node_modules/zustand/esm/vanilla/shallow.mjs'],
    ...['locate-row', 'row-change', 'row-read'].map((name) => `analysis/requests/row/${name}.ts`),
    ...['app/run/opened-after-acts.ts', 'app/store/navigation/question-fragment.ts'],
    ...['app/url/browser-url.ts', 'app/run/large-run.ts', '../node_modules/d3-array/dist'],
  ],
  player: ['web/shell/start-sandbox.ts'],
  // What the account of a run shares with the app, so that a first kill does not need it.
  presets: [
    ...['scenario/preset-run.ts', 'scenario/acts/acts.ts', 'app/commands/step-keys.ts'],
    ...['sim/aurora/narration/format.ts', 'app/run/start-over.ts'],
    // The account and the stepper share these, and neither must load the other.
    ...['graphics/host/drag.ts', 'text/action-line.ts'],
    ...['analysis/writes/write-fate.ts', 'analysis/wording/fate.ts'],
    // The account's replay shares this with tours, and must not load them.
    'app/director/legs.ts',
    // The sandbox's menus share this with the workbench, and must not load it.
    'web/kit/safe-area.ts',
    // The stepper shares this with the head start of a link to the story.
    'lessons/captions/stepper/word-acts.ts',
  ],
  // Reads a link and simulates its run, before React has arrived.
  'head-start': [
    'app/ahead/head-start.ts',
    ...['lessons/story/word-run.ts', 'lessons/story/word-requests.ts'],
  ],
  // What the views and Share need to read an account, without the code that records one.
  'account-data': [
    ...['bucket', 'experience', 'pieces', 'series'].map(
      (name) => `analysis/account/clients/${name}.ts`,
    ),
    ...['analysis/account/machines/machine.ts', 'app/sandbox/strip/shared-axis.ts'],
    ...['app/account/mysql-account-store.ts', 'app/account/entry-viewer.ts'],
    ...['analysis/account/actions/list-actions.ts', 'sim/aurora/view/health/health-view.ts'],
    'analysis/account/actions/action.ts',
    ...['analysis/account/stated-caveats.ts', 'app/account/shown-caveats.ts'],
    // The account shares this with `details`.
    'analysis/wording/link-need.ts',
  ],
  // What lessons share with `details`: opened machines, and following a request.
  inside: [
    ...['graphics/scene/cluster/cluster-picture.ts', 'analysis/cluster/cluster-model.ts'],
    ...['app/stepper/request-follower.ts', 'app/stepper/request-kinds.ts'],
    'app/tracing/find-statement.ts',
    ...['web/picture/picture-slider.ts', 'graphics/host/tile-grid.ts'],
    'graphics/host/scene-tween.ts',
    'lessons/kit/uncached-rows.ts',
    'lessons/kit/growth-captions.ts',
    'lessons/course/story-place.ts',
    'app/selectors/uncached-row.ts',
  ],
  // What the workbench shares with `details` and `diagrams`, neither of which it needs.
  figures: [
    ...['analysis/requests/row/describe-record.ts', 'analysis/wording/recovery-lsns.ts'],
    ...['web/picture/map-controls.ts', 'graphics/scene/drawing/quantity-text.ts'],
    // A lesson shares this with `tools`.
    'graphics/scene/drawing/wrap-text.ts',
  ],
  // What the sandbox loads when the user first steps or opens a machine.
  details: [
    'app/sandbox/details/details.ts',
    'web/sandbox/picture/picture-controls.ts',
    'app/stepper/stepper.ts',
  ],
  // What embeds share with the app.
  links: [
    ...['app/tours/tour-player.ts', 'web/tours'],
    ...['app/tours/tour-controls.ts', 'app/url/left-moment.ts'],
    'app/console/console-api.ts',
    ...['app/run/current-engine.ts', 'app/store/parse-opened.ts'],
    'scenario/links/engine-notice.ts',
    'scenario/files/reach.ts',
    ...['web/frame/terms/term-popover.ts', 'web/frame/seek-progress.ts'],
  ],
  // An embed of the SQL panel shares these with embeds of plain runs, which must not load the workbench.
  'embed-parts': ['web/embed/embedded-sandbox.tsx', 'web/embed/embed-chrome.tsx'],
  app: [
    'web/shell/start.ts',
    // With these, a question can simulate its opening before `shell` has arrived.
    ...['lessons/story', 'lessons/kit/observations.ts', 'lessons/fault-acts.ts'],
    'lessons/kit/cluster-renderer.ts',
  ],
  shell: [
    'web/shell/shell.tsx',
    'web/screen',
    'web/kit/hooks',
    ...['web/kit/mount-refs.ts', 'web/kit/column-heads.tsx'],
    '../node_modules/lucide-react/dist/esm/icons',
    'web/questions/sandbox-connections.tsx',
    'web/notices/link-problem.tsx',
    // Most links lead to a question, whose screen takes less time than a request of its own.
    'web/questions/question-screen.tsx',
  ],
  narration: ['sim/aurora/narration/narrate.ts'],
  // What the questions, the incidents and the workbench share.
  diagrams: [
    'lessons/kit',
    'graphics/scene/lesson-diagrams',
    'scenario/cost/usage.ts',
    'analysis/cluster/pages/page-owners.ts',
  ],
  // The sandbox's menus and definitions share Radix with the app, and must not load the app.
  radix: ['../node_modules/@radix-ui/react-dialog/dist/index.mjs'],
  popover: ['../node_modules/@radix-ui/react-popover/dist/index.mjs'],
  // The editable log, the incidents and Share have the same dialog.
  modal: ['web/kit/modal.tsx'],
  menu: ['web/frame/menu/machine-menu.ts'],
  // The incidents share the axes with Metrics and the Lab, which must not load the incidents.
  axes: ['axes', 'plot-area', 'ticks'].map((name) => `graphics/scene/chart-kit/${name}.ts`),
  incidents: [
    'web/incidents/incident-screen.tsx',
    'lessons/adapters/incident/load-incident.ts',
    'lessons/adapters/incident/drill-question.ts',
  ],
  // What Share needs on any screen, without the rest of the workbench.
  tools: [
    'web/kit/tabs.tsx',
    ...[
      'web/share/export/export-caption.ts',
      'web/kit/glyphs/legend-rows.ts',
      'graphics/render/svg-painter.ts',
      'graphics/scene/drawing/legend.ts',
      'app/tracing/find-record.ts',
      'analysis/writes/commit-timing.ts',
    ],
  ],
  workbench: ['web/workbench/workbench-screen.tsx'],
  // A link to a run waits for the account. Lessons and views share `account-data` and `phases`.
  phases: [
    ...['analysis/failover/aurora-phases.ts', 'analysis/account/cluster/repairs.ts'],
    'analysis/healing/availability-history.ts',
    ...['app/sandbox/strip/commit-dots.ts', 'analysis/account/words/read-stops.ts'],
  ],
  // One request instead of four, because a head start has only five connections over HTTP/1.1.
  mirrored: [
    ...['scenario/compare/fair-faults.ts', 'sim/mysql/view.ts', 'sim/mysql/recovery-view.ts'],
    ...['analysis/failover/mysql-phases.ts', 'analysis/failover/pile.ts'],
  ],
  'account-feed': [
    ...['app/account/account-feed.ts', 'app/account/replay/summary-choice.ts'],
    ...['analysis/account/without/act-effect.ts', 'app/ahead/prepared-run.ts'],
  ],
  'account-parts': ['web/sandbox/account/account-parts.ts'],
};

/** Most of these chunks' code runs before the first picture, so it is compiled while it downloads. */
export const EAGER_CHUNKS = ['database', 'playback', 'player'];

/**
 * Every route needs these chunks, and requests them in this order. The last is the largest, so the
 * others arrive sooner and open the run meanwhile.
 */
export const COMMON_CHUNKS = ['simulator', 'database', 'playback', 'player'];

export const CHUNK_GROUPS = Object.entries(CHUNKS).map(([name, paths]) => {
  const missing = paths.find((path) => !existsSync(`src/${path}`));
  if (missing) throw new Error(`The chunk "${name}" lists src/${missing}, which does not exist.`);
  const isListed = (id: string): boolean =>
    paths.some((path) => id.endsWith(posix.join('/src', path)));
  const test = (id: string): boolean =>
    [normalizePath(id), posix.dirname(normalizePath(id))].some(isListed);
  return { name, test };
});
