/** Operates the app as a lecturer would who makes a tour, and checks what each caption claims. */
import { expect } from 'vitest';
import { hasTiles } from '../../../analysis/cluster/tiles/has-tiles.ts';
import { openLesson } from '../../../app/lessons/lesson.testkit.ts';
import { currentWorkload } from '../../../app/run/workload.ts';
import { pictureOf } from '../../../app/sandbox/picture.testkit.ts';
import { SandboxPresenter } from '../../../app/sandbox/sandbox-presenter.ts';
import { sendQuery } from '../../../app/stepper/find-request.ts';
import { APPROACH_SECONDS } from '../../../app/tours/play-to.ts';
import { formatRoute } from '../../../app/url/route.ts';
import { PICTURE_ONLY } from '../../../app/url/tour-route.ts';
import { questionViewportInWindow } from '../../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { writeWordAct } from '../../../lessons/captions/stepper/word-acts.ts';
import type { TourMoment } from '../../../scenario/tours/tour.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import { assert } from '../../../sim/engine/assert.ts';
import { endOfInstant, type Micros, type Position, seconds } from '../../../sim/engine/time.ts';
import type { Claim } from '../../../text/caption.ts';
import { findPictureMismatches } from '../../questions/caption-claims/picture.testkit.ts';
import { findRunMismatches } from '../../questions/caption-claims/run-checks.testkit.ts';
import { findSubjectProblems } from '../../questions/caption-claims/subject.testkit.ts';
import { findUnclaimedFigures } from '../../questions/caption-claims/words.testkit.ts';

const MAX_PRESSES = 12;
const MAX_WAIT_US = seconds(120);
/** The workload writes prices, which would compete with the talk's words. */
const OTHER_CLIENTS_VALUE = /\$\d+/;

export async function openAuthor(link: string) {
  const { app, press, caption: lessonCaption } = await openLesson(link);
  const { player, questions, lessons, links } = app;
  const presenter = new SandboxPresenter(app.playing);
  const moments: TourMoment[] = [];
  const shownCaption = () => (questions.question ? lessonCaption() : presenter.screen().caption);

  function onScreen() {
    if (!questions.question) {
      const screen = presenter.screen();
      const moment = { ...questions.moment(), ...screen.moment };
      return { moment, picture: pictureOf(screen), subject: screen.subject };
    }
    const { moment } = questions.guide.step();
    const picture = questions.question.createRenderer(estimateTextWidth)(
      moment,
      questionViewportInWindow(1_536, 695),
      { theme: 'light', shownUs: player.shownUs(), rateUs: player.rateUs(), reducedMotion: true },
    );
    return { moment, picture, subject: lessonCaption().subject };
  }

  const seek = (to: Position) => press(() => player.seek(to));

  /** Leaves the steps, if they are open, and applies the act to the live cluster. */
  async function act(each: Act): Promise<void> {
    app.playing.stepper.stop();
    await press(() => presenter.controls.act(each));
  }

  /** Moves to the next event with such a note, and returns its time. */
  async function seekToNote(
    type: AuroraNote['type'],
    matches = (_: AuroraNote) => true,
  ): Promise<Micros> {
    const limitUs = player.position().timeUs + MAX_WAIT_US;
    let isFound = false;
    await press(() =>
      player.seekUntil(limitUs, ({ notes }) => {
        isFound = notes.some((note) => note.type === type && matches(note));
        return isFound;
      }),
    );
    if (!isFound) throw new Error(`the run has no further note of type ${type}`);
    return player.position().timeUs;
  }

  return {
    moments,
    view: player.view,
    controls: presenter.controls,
    press,
    shownCaption,
    /** Presses the main button until the screen has the caption with this ID. */
    async stepTo(id: string): Promise<void> {
      const seen: string[] = [];
      while (shownCaption().id !== id) {
        if (seen.push(shownCaption().id) > MAX_PRESSES) throw new Error(`no ${id} among ${seen}`);
        await press(() => (questions.question ? lessons.next() : presenter.controls.forward()));
      }
    },
    seek,
    wait: (us: Micros) => seek(endOfInstant(player.position().timeUs + us)),
    seekToNote,
    /** Moves a fraction of the way to the next such note. Returns how far it has moved. */
    async seekToward(type: AuroraNote['type'], fraction: number): Promise<Micros> {
      const fromUs = player.position().timeUs;
      const movedUs = Math.round(((await seekToNote(type)) - fromUs) * fraction);
      await seek(endOfInstant(fromUs + movedUs));
      return movedUs;
    },
    /** Moves from note to note until the screen has the caption with this ID. Returns how far that is. */
    async seekToCaption(id: string, type: AuroraNote['type']): Promise<Micros> {
      const fromUs = player.position().timeUs;
      while (shownCaption().id !== id) await seekToNote(type);
      return player.position().timeUs - fromUs;
    },
    act,
    leaveSteps: app.playing.stepper.stop,
    /** Other clients' values would take the place of the word in the picture. */
    stopOtherClients: () =>
      act({ op: 'workload', workload: { ...currentWorkload(player), on: false } }),
    /** Starts to step through a write to this order. The main button would choose another each time. */
    async writeWord(id: number, word: string): Promise<void> {
      app.playing.stepper.stop();
      await press(() => sendQuery(player, writeWordAct(id, word), [{ op: 'reserve-row', id }]));
      await press(() => presenter.controls.showWrite(player.count()));
    },
    /**
     * Adds what is on screen to the tour. The run and the picture must bear out `claim`. The last
     * `playsUs` on the way to the moment are watched, and whatever comes before is fast-forwarded.
     */
    add(caption: string, claim: Claim, playsUs?: Micros): void {
      const { moment, picture, subject } = onScreen();
      const text = { id: 'talk', headline: caption, detail: '', claim };
      const problems = [
        ...findRunMismatches(claim, moment),
        ...findPictureMismatches(text, true, picture, moment),
        ...findUnclaimedFigures(text),
        ...(JSON.stringify(picture.scene).match(OTHER_CLIENTS_VALUE) ?? []),
        // Among tiles, no subject gets a label.
        ...(hasTiles(player.run().scenario.config)
          ? []
          : findSubjectProblems({ ...shownCaption(), subject }, picture)),
      ];
      expect.soft(problems, caption).toEqual([]);
      const route = links.currentRoute({ title: '' });
      assert(route.kind === 'run', 'every moment of the talk is in a run');
      const ui = {
        ...route.ui,
        ...(questions.question && PICTURE_ONLY),
        ...(playsUs && { rate: Math.round(playsUs / APPROACH_SECONDS) }),
      };
      moments.push({ link: formatRoute({ ...route, ui }), caption });
    },
  };
}

export type Author = Awaited<ReturnType<typeof openAuthor>>;
