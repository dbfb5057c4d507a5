import { useState } from 'react';
import { VIEW_TABS } from '../../app/store/views.ts';
import { composeTheme, isDarkTheme } from '../../graphics/scene/theme/palettes.ts';
import { formatCount, formatList } from '../../text/format.ts';
import { formatClockTime } from '../../text/time.ts';
import { Button } from '../kit/button.tsx';
import { errorMessage } from '../kit/error-message.ts';
import { type PageServices, useAppState, usePage } from '../kit/hooks/page.ts';
import { useTheme } from '../kit/hooks/use-theme.ts';
import {
  exportAllViews,
  type PictureEncoder,
  type ViewsExportOptions,
} from './export/all-views.ts';
import { downloadBlob, downloadText, exportFileName } from './export/download.ts';
import { currentExportCaption } from './export/export-caption.ts';
import { captureCurrentPicture, type ExportedPicture } from './export/picture.ts';
import { useExportTask } from './export/use-export-task.tsx';
import { CheckboxGroupRow, DisclosureRow, SelectRow } from './form-rows.tsx';
import { showsRun } from './outputs/coverage.ts';
import styles from './share.module.css';
import { useExportLink } from './user-data.tsx';

const SCOPE_OPTIONS = [
  [false, 'this view'],
  [true, `all ${VIEW_TABS.length} views`],
] as const;

const SCALES = [1, 2, 3] as const;
type Scale = (typeof SCALES)[number];

const TRANSPARENT_OPTION = ['transparent', 'transparent background'] as const;
const BACKGROUND_OPTIONS = [['light', 'light theme'], TRANSPARENT_OPTION] as const;

/** The Picture tab. Exports the current view, or all views, as annotated PNG or SVG images. */
export function SharePictureTab() {
  const page = usePage();
  const screenTheme = useTheme();
  const palette = useAppState((state) => state.settings.palette);
  const [all, setAll] = useState(false);
  const [scale, setScale] = useState<Scale>(2);
  const [background, setBackground] = useState({ light: false, transparent: false });
  const theme = background.light ? composeTheme('light', palette) : screenTheme;
  const { link, checkbox } = useExportLink();
  const options = { theme, transparent: background.transparent, link };
  const picture = all ? null : captureCurrentPicture(page, { ...options, link: link() });
  const sizes = SCALES.map((each) => [each, sizeText(picture, each)] as const);
  return (
    <>
      {showsRun(page.links.currentRoute()) ? (
        <SelectRow label="Export" options={SCOPE_OPTIONS} selected={all} onChange={setAll} />
      ) : null}
      {all || picture ? (
        <>
          <SelectRow label="Size" options={sizes} selected={scale} onChange={setScale} />
          <CheckboxGroupRow
            label="Background"
            options={isDarkTheme(screenTheme) ? BACKGROUND_OPTIONS : [TRANSPARENT_OPTION]}
            selected={background}
            emptyText="as on screen"
            onChange={setBackground}
          />
          {checkbox}
        </>
      ) : (
        <p className={styles['note']}>
          There is no picture to export, because this view is empty or is shown as a table. To
          export tables, use the Data tab.
        </p>
      )}
      {picture ? <CurrentViewExport picture={picture} scale={scale} /> : null}
      {all ? <AllViewsExport options={options} scale={scale} /> : null}
    </>
  );
}

const sizeText = (picture: ExportedPicture | null, scale: Scale): string =>
  picture
    ? `${Math.round(picture.width * scale)} × ${Math.round(picture.height * scale)}`
    : `${scale}×`;

/** Returns the file name for an image, which includes the scenario ID and the simulated time. */
function pictureFileName({ player, links }: PageServices, suffix: string, extension: string) {
  if (links.currentRoute().screen.kind === 'log') return `${exportFileName('log')}.${extension}`;
  const moment = formatClockTime(player.position().timeUs);
  return `${exportFileName(player.run().scenario.id, suffix, moment)}.${extension}`;
}

function CurrentViewExport({ picture, scale }: { picture: ExportedPicture; scale: Scale }) {
  const page = usePage();
  const { tab } = currentExportCaption(page);
  const { toast } = page.store.getState();
  const savePng = async (): Promise<void> => {
    try {
      downloadBlob(pictureFileName(page, tab, `${scale}x.png`), await picture.png(scale));
    } catch (error) {
      toast(`${errorMessage(error)} Try SVG, which has no size limit.`, { tone: 'problem' });
    }
  };
  const saveSvg = (): void =>
    downloadText(pictureFileName(page, tab, 'svg'), picture.svg(), 'image/svg+xml');
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.write([new ClipboardItem({ 'image/png': picture.png(scale) })]);
      toast('Picture copied');
    } catch {
      toast('The picture could not be copied. Save it as a PNG instead.', { tone: 'problem' });
    }
  };
  return (
    <>
      <DisclosureRow label="Preview">
        <PicturePreview picture={picture} />
      </DisclosureRow>
      <div className={styles['actions']}>
        <Button kind="primary" onClick={() => void copy()}>
          Copy picture
        </Button>
        <Button onClick={() => void savePng()}>PNG</Button>
        <Button onClick={saveSvg}>SVG</Button>
      </div>
    </>
  );
}

/** Exports an image of every view at the current time as one ZIP file. */
function AllViewsExport({ options, scale }: { options: ViewsExportOptions; scale: Scale }) {
  const page = usePage();
  const { start, progress } = useExportTask();
  const isBusy = progress !== false;
  const save = (suffix: string, extension: string, encode: PictureEncoder) =>
    start(async (report) => {
      const { zip, missing } = await exportAllViews(page, options, extension, encode, report);
      downloadBlob(pictureFileName(page, `all-views-${suffix}`, 'zip'), zip);
      const skippedText = missing.length > 0 ? ` ${formatList(missing)} could not be drawn.` : '';
      const count = formatCount(VIEW_TABS.length - missing.length, 'picture');
      page.store.getState().toast(`${count} saved in one ZIP file.${skippedText}`);
    });
  return (
    <>
      <div className={styles['actions']}>
        <Button
          kind="primary"
          aria-disabled={isBusy}
          onClick={() => void save(`${scale}x`, 'png', (picture) => picture.png(scale))}
        >
          PNG
        </Button>
        <Button
          aria-disabled={isBusy}
          onClick={() => void save('svg', 'svg', async (picture) => new Blob([picture.svg()]))}
        >
          SVG
        </Button>
      </div>
      <p role="status" className={styles['note']}>
        {isBusy ? 'Rendering each view…' : 'Saves a ZIP file with one picture per view.'}
      </p>
      {progress}
    </>
  );
}

/** Previews the exported image, including its caption, simulated time, legend and link. */
function PicturePreview({ picture }: { readonly picture: ExportedPicture }) {
  const source = `data:image/svg+xml,${encodeURIComponent(picture.svg())}`;
  return (
    <div className={styles['preview']}>
      <img src={source} alt={picture.title} />
    </div>
  );
}
