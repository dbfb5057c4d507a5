import { useEffect, useState } from 'react';
import { PLAYBACK_RATES } from '../../../../app/player/playback.ts';
import { composeTheme, isDarkTheme } from '../../../../graphics/scene/theme/palettes.ts';
import { type PageParts, useApp, usePage } from '../../hooks/page.ts';
import { useTheme } from '../../hooks/use-theme.ts';
import { rateText } from '../../kit/format.ts';
import {
  FORMS,
  pixelsOf,
  stretchIn,
  type WrittenStretch,
  writtenMoment,
} from '../../video/asked.ts';
import type { FilmPlan } from '../../video/film.ts';
import { worthWatching } from '../../video/stretch.ts';
import { Studio } from '../../video/studio.ts';
import { FirstFrame, MakeVideo } from './make-video.tsx';
import { Choice, Fold, Several, Written } from './rows.tsx';
import styles from './share.module.css';

const SIZES = FORMS.map((form) => {
  const { width, height } = pixelsOf(form);
  return [form, `${width} × ${height}`] as const;
});

const CAPTIONS_OPTION = ['words', 'captions'] as const;

/** Making a video goes on when the dialog is closed. */
const studios = new WeakMap<PageParts['player'], Studio>();

function studioOf({ player }: PageParts): Studio {
  const studio = studios.get(player) ?? new Studio();
  studios.set(player, studio);
  return studio;
}

/** A stretch of the run as a video, made frame by frame from the run. */
export function ShareVideo() {
  const page = usePage();
  const studio = studioOf(page);
  // Who comes back to a video that is being made finds what it is of.
  const [rangeInput, setRangeInput] = useState(studio.making() ? studio.lastRangeInput : null);
  const [problem, setProblem] = useState<string | null>(null);
  useEffect(() => {
    const { player } = page;
    if (studio.making()) return;
    studio
      .with(player.run(), (second) => worthWatching(player, second))
      .then(
        ({ fromUs, toUs }) =>
          setRangeInput({
            from: writtenMoment(fromUs),
            to: writtenMoment(toUs),
            rateUs: player.rateUs(),
          }),
        (error: unknown) => setProblem(error instanceof Error ? error.message : String(error)),
      );
  }, [page, studio]);
  if (rangeInput) return <Choices page={page} studio={studio} first={rangeInput} />;
  return <p role="status">{problem ?? 'Replaying the run up to this moment…'}</p>;
}

interface ChoicesProps {
  readonly page: PageParts;
  readonly studio: Studio;
  readonly first: WrittenStretch;
}

function Choices({ page, studio, first }: ChoicesProps) {
  const [rangeInput, setRangeInput] = useState(first);
  const [form, setForm] = useState(FORMS[0]);
  const [include, setInclude] = useState({ words: true, light: false });
  const shown = useTheme();
  const palette = useApp((state) => state.settings.palette);
  const stretch = stretchIn(rangeInput);
  const set = (change: Partial<WrittenStretch>): void =>
    setRangeInput({ ...rangeInput, ...change });
  useEffect(() => {
    studio.lastRangeInput = rangeInput;
  }, [studio, rangeInput]);
  const theme = include.light ? composeTheme('light', palette) : shown;
  const plan: FilmPlan | null =
    stretch.ok && form
      ? {
          ...stretch.value,
          rateUs: rangeInput.rateUs,
          form,
          theme,
          burnInCaptions: include.words,
          ...seenNow(page),
        }
      : null;
  return (
    <>
      <Written label="From" value={rangeInput.from} write={(from) => set({ from })} />
      <Written label="To" value={rangeInput.to} write={(to) => set({ to })} />
      <Choice
        label="Simulated time per second"
        options={[...new Set([...PLAYBACK_RATES, first.rateUs])].map((rate) => [
          rate,
          rateText(rate),
        ])}
        selected={rangeInput.rateUs}
        choose={(rateUs) => set({ rateUs })}
      />
      <Choice label="Size" options={SIZES} selected={form} choose={setForm} />
      <Several
        label="Include"
        options={
          isDarkTheme(shown) ? [CAPTIONS_OPTION, ['light', 'light theme']] : [CAPTIONS_OPTION]
        }
        selected={include}
        none="only the picture"
        choose={setInclude}
      />
      {/* It stays open while a moment is typed that is none yet. */}
      <Fold label="Preview">
        {plan ? <FirstFrame page={page} studio={studio} plan={plan} /> : null}
      </Fold>
      {plan ? (
        <MakeVideo page={page} studio={studio} plan={plan} />
      ) : stretch.ok ? null : (
        <p role="alert" className={styles['note']}>
          {stretch.problem}
        </p>
      )}
    </>
  );
}

/** What is on screen: the six copies, or the cluster with what is chosen in it. */
function seenNow({ store }: PageParts): Pick<FilmPlan, 'simple' | 'choice'> {
  const { isLanding, selection, followedTxn, focusPinned, focusGroup, settings } = store.getState();
  const { labels } = settings;
  return {
    simple: isLanding,
    choice: { selection, followedTxn, labels, focusGroup: focusPinned ? focusGroup : null },
  };
}
