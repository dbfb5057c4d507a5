import { useEffect, useState } from 'react';
import { VIEW_TABS } from '../../../../app/store/views.ts';
import {
  composeTheme,
  isDarkTheme,
  type Theme,
} from '../../../../graphics/scene/theme/palettes.ts';
import { formatClockTime } from '../../../../sim/aurora/narration/clock-text.ts';
import { formatCount, formatList } from '../../../../text/format.ts';
import { download, downloadText, fileName } from '../../export/download.ts';
import { type ExportedPicture, pictureNow } from '../../export/picture.ts';
import { currentExportCaption } from '../../export/words-now.ts';
import { type PageParts, useApp, usePage } from '../../hooks/page.ts';
import { useTheme } from '../../hooks/use-theme.ts';
import { Button } from '../../kit/button.tsx';
import { Choice, Fold, Several } from './rows.tsx';
import styles from './share.module.css';

const SHOWN = [
  [false, 'this view'],
  [true, `all ${VIEW_TABS.length} views`],
] as const;

const SCALES = [1, 2, 3] as const;
type Scale = (typeof SCALES)[number];

const TRANSPARENT = ['transparent', 'transparent background'] as const;
const GROUNDS = [['light', 'light theme'], TRANSPARENT] as const;

/** The view on screen as a picture, or all of them, with everything they need to stand alone. */
export function SharePicture() {
  const page = usePage();
  const shown = useTheme();
  const palette = useApp((state) => state.settings.palette);
  const [all, setAll] = useState(false);
  const [scale, setScale] = useState<Scale>(2);
  const [background, setBackground] = useState({ light: false, transparent: false });
  const theme = background.light ? composeTheme('light', palette) : shown;
  const options = { theme, transparent: background.transparent };
  const picture = all ? null : pictureNow(page, { ...options, link: page.links.currentLink() });
  const sizes = SCALES.map((each) => [each, sizeText(picture, each)] as const);
  return (
    <>
      <Choice label="Export" options={SHOWN} selected={all} choose={setAll} />
      {all || picture ? (
        <>
          <Choice label="Size" options={sizes} selected={scale} choose={setScale} />
          <Several
            label="Background"
            options={isDarkTheme(shown) ? GROUNDS : [TRANSPARENT]}
            selected={background}
            none="as on screen"
            choose={setBackground}
          />
        </>
      ) : (
        <p className={styles['note']}>
          There is no picture to export, because this view is empty or is shown as a table. To
          export tables, use the Data tab.
        </p>
      )}
      {picture ? <ShareOne page={page} picture={picture} scale={scale} /> : null}
      {all ? <ShareAll page={page} options={options} scale={scale} /> : null}
    </>
  );
}

const sizeText = (picture: ExportedPicture | null, scale: Scale): string =>
  picture
    ? `${Math.round(picture.width * scale)} × ${Math.round(picture.height * scale)}`
    : `${scale}×`;

interface ShareProps {
  readonly page: PageParts;
  readonly scale: Scale;
}

/** What the files of this moment are called. */
const nameOf = ({ player }: PageParts, what: string, ending: string): string => {
  const moment = formatClockTime(player.position().timeUs);
  return `${fileName(player.run().scenario.id, what, moment)}.${ending}`;
};

const whyOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

function ShareOne({
  page,
  picture,
  scale,
}: ShareProps & {
  readonly picture: ExportedPicture;
}) {
  const { tab } = currentExportCaption(page);
  const { toast } = page.store.getState();
  const savePng = async (): Promise<void> => {
    try {
      download(nameOf(page, tab, `${scale}x.png`), await picture.png(scale));
    } catch (error) {
      toast(`${whyOf(error)} Try SVG, which has no size limit.`, { tone: 'problem' });
    }
  };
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
      <Fold label="Preview">
        <Preview picture={picture} />
      </Fold>
      <div className={styles['acts']}>
        <Button kind="primary" onClick={() => void copy()}>
          Copy picture
        </Button>
        <Button onClick={() => void savePng()}>PNG</Button>
        <Button
          onClick={() => downloadText(nameOf(page, tab, 'svg'), picture.svg(), 'image/svg+xml')}
        >
          SVG
        </Button>
      </div>
    </>
  );
}

/** Every view at this moment, in one file. */
function ShareAll({
  page,
  options,
  scale,
}: ShareProps & {
  readonly options: { readonly theme: Theme; readonly transparent: boolean };
}) {
  const [progressText, setProgressText] = useState<string | null>(null);
  const isBusy = progressText !== null;
  const save = async (
    what: string,
    ending: string,
    make: (picture: ExportedPicture) => Promise<Blob>,
  ) => {
    if (isBusy) return;
    const { toast } = page.store.getState();
    try {
      const { allViews } = await import('../../export/all-views.ts');
      const made = await allViews(page, options, {
        ending,
        make: async (picture) => new Uint8Array(await (await make(picture)).arrayBuffer()),
        onProgress: (title, n) =>
          setProgressText(`Rendering the ${title} view (${n} of ${VIEW_TABS.length})…`),
      });
      if (!made) return;
      const { zip, missing } = made;
      download(nameOf(page, `all-views-${what}`, 'zip'), zip);
      const left = missing.length > 0 ? ` Empty views were skipped: ${formatList(missing)}.` : '';
      toast(
        `${formatCount(VIEW_TABS.length - missing.length, 'picture')} saved in one ZIP file.${left}`,
      );
    } catch (error) {
      toast(`The pictures could not be saved. ${whyOf(error)}`, { tone: 'problem' });
    } finally {
      setProgressText(null);
    }
  };
  return (
    <>
      <div className={styles['acts']}>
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
        {progressText ?? 'Saves a ZIP file with one picture per view.'}
      </p>
    </>
  );
}

/** What the file will look like: with caption, simulated time, legend and link. */
function Preview({ picture }: { readonly picture: ExportedPicture }) {
  const [source, setSource] = useState<string | null>(null);
  // A new object with every render: what it draws is told by its text.
  const drawn = picture.svg();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the picture changes when what is drawn does.
  useEffect(() => {
    // An address that holds the picture itself cannot be taken back while the browser still loads it.
    const reader = new FileReader();
    reader.onload = () => setSource(String(reader.result));
    let isCanceled = false;
    picture.png(1).then(
      (blob) => {
        if (!isCanceled) reader.readAsDataURL(blob);
      },
      () => setSource(null),
    );
    return () => {
      isCanceled = true;
      reader.abort();
    };
  }, [drawn]);
  return (
    <div className={styles['preview']}>
      {source ? <img src={source} alt={picture.title} /> : null}
    </div>
  );
}
