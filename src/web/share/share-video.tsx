import { useEffect, useState } from 'react';
import { PLAYBACK_RATES } from '../../app/player/playback.ts';
import type { RunPlayer } from '../../app/run/run-player.ts';
import { memoize } from '../../base/memoize.ts';
import { composeTheme, isDarkTheme } from '../../graphics/scene/theme/palettes.ts';
import { ok } from '../../sim/engine/result.ts';
import { errorMessage } from '../kit/error-message.ts';
import { formatRateDuration } from '../kit/format.ts';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { useTheme } from '../kit/hooks/use-theme.ts';
import { CheckboxGroupRow, DisclosureRow, SelectRow, TextInputRow } from './form-rows.tsx';
import styles from './share.module.css';
import { useExportLink } from './user-data.tsx';
import { currentVideoSteps, currentViewOptions } from './video/screen-video.ts';
import { suggestVideoTimeRange } from './video/time-range.ts';
import { VideoExporter } from './video/video-exporter.ts';
import {
  formatTimeInput,
  outputPixelSize,
  parseTimeRangeInput,
  type TimeRangeInput,
  VIDEO_SIZES,
} from './video/video-options.ts';
import type { VideoSpec } from './video/video-renderer.ts';
import { FirstFramePreview, VideoExportControls } from './video-export.tsx';

const SIZES = VIDEO_SIZES.map((frameSize) => {
  const { width, height } = outputPixelSize(frameSize);
  return [frameSize, `${width} × ${height}`] as const;
});

const SUBJECTS = [
  [true, 'each step, with its caption'],
  [false, 'a time range, without the steps'],
] as const;

const CAPTIONS_OPTION = ['words', 'captions'] as const;

/** It lives outside the component, so that an export continues after the dialog closes. */
const exporterOf = memoize((player: RunPlayer) => new VideoExporter(player));

/** The Video tab. Renders a time range of the run as a video, frame by frame. */
export function ShareVideoTab() {
  const page = usePage();
  const exporter = exporterOf(page.app.player);
  // If the dialog is reopened during an export, show the time range being exported.
  const [rangeInput, setRangeInput] = useState(
    exporter.progress() ? exporter.lastRangeInput : null,
  );
  const [problem, setProblem] = useState<string | null>(null);
  useEffect(() => {
    const { player } = page.app;
    if (exporter.progress()) return;
    exporter
      .withPlayer(async (offscreen) => {
        exporter.lastSteps = await currentVideoSteps(page.links.currentRoute(), offscreen);
        return suggestVideoTimeRange(player);
      })
      .then(
        ({ fromUs, toUs }) =>
          setRangeInput({
            from: formatTimeInput(fromUs),
            to: formatTimeInput(toUs),
            rateUs: player.rateUs(),
          }),
        (error: unknown) => setProblem(errorMessage(error)),
      );
  }, [page, exporter]);
  if (rangeInput) return <VideoOptionsForm exporter={exporter} initialRange={rangeInput} />;
  return <p role="status">{problem ?? 'Preparing the video…'}</p>;
}

interface VideoOptionsFormProps {
  readonly exporter: VideoExporter;
  readonly initialRange: TimeRangeInput;
}

function VideoOptionsForm({ exporter, initialRange }: VideoOptionsFormProps) {
  const { app } = usePage();
  const [rangeInput, setRangeInput] = useState(initialRange);
  const [size, setFrameSize] = useState(VIDEO_SIZES[0]);
  const [include, setInclude] = useState({ words: true, light: false });
  const screenTheme = useTheme();
  const palette = useAppState((state) => state.settings.palette);
  const exportLink = useExportLink();
  const steps = exporter.lastSteps;
  const [isStepped, setStepped] = useState(steps.length > 0);
  const [fromUs = 0, toUs = 0] = [steps[0]?.at.timeUs, steps.at(-1)?.at.timeUs];
  const range = isStepped ? ok({ fromUs, toUs, steps }) : parseTimeRangeInput(rangeInput);
  const set = (change: Partial<TimeRangeInput>): void =>
    setRangeInput({ ...rangeInput, ...change });
  useEffect(() => {
    exporter.lastRangeInput = rangeInput;
  }, [exporter, rangeInput]);
  const theme = include.light ? composeTheme('light', palette) : screenTheme;
  const spec: VideoSpec | null =
    range.ok && size
      ? {
          ...range.value,
          rateUs: rangeInput.rateUs,
          size,
          theme,
          burnInCaptions: include.words,
          hasLink: exportLink.link() !== null,
          ...currentViewOptions(app),
        }
      : null;
  return (
    <>
      {steps.length > 0 ? (
        <SelectRow label="Shows" options={SUBJECTS} selected={isStepped} onChange={setStepped} />
      ) : null}
      {isStepped ? null : (
        <>
          <TextInputRow label="From" value={rangeInput.from} onChange={(from) => set({ from })} />
          <TextInputRow label="To" value={rangeInput.to} onChange={(to) => set({ to })} />
          <SelectRow
            label="Simulated time per second"
            options={[...new Set([...PLAYBACK_RATES, initialRange.rateUs])].map((rate) => [
              rate,
              formatRateDuration(rate),
            ])}
            selected={rangeInput.rateUs}
            onChange={(rateUs) => set({ rateUs })}
          />
        </>
      )}
      <SelectRow label="Size" options={SIZES} selected={size} onChange={setFrameSize} />
      <CheckboxGroupRow
        label="Include"
        options={
          isDarkTheme(screenTheme) ? [CAPTIONS_OPTION, ['light', 'light theme']] : [CAPTIONS_OPTION]
        }
        selected={include}
        emptyText="only the picture"
        onChange={setInclude}
      />
      {/* Keep the row mounted, and therefore open, while a partly typed time is invalid. */}
      <DisclosureRow label="Preview">
        {spec ? <FirstFramePreview exporter={exporter} spec={spec} /> : null}
      </DisclosureRow>
      {spec ? (
        <VideoExportControls exporter={exporter} spec={spec} {...exportLink} />
      ) : range.ok ? null : (
        <p role="alert" className={styles['note']}>
          {range.problem}
        </p>
      )}
    </>
  );
}
