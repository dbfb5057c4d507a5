/** The frames of the screens that need the app's services. */
import { type ComponentProps, createContext } from 'react';
import { Header } from '../frame/header.tsx';
import { HOME_PLACE, type Place } from '../frame/place.ts';
import { Page, Screen } from '../frame/screen.tsx';
import { usePage } from '../kit/hooks/page.ts';

interface ScreenFrameProps extends ComponentProps<'div'> {
  readonly place: Place;
}

function ScreenHeader({ place }: { readonly place: Place }) {
  const { headerActions, EmbedHeader } = usePage();
  return EmbedHeader ? <EmbedHeader /> : <Header place={place} actions={headerActions} />;
}

/** A full-window screen with its header. The children are a `Stage` and a bar. */
export const ScreenFrame = ({ place, children, ...rest }: ScreenFrameProps) => (
  <Page {...rest}>
    <ScreenHeader place={place} />
    {children}
  </Page>
);

export const PlaceContext = createContext(HOME_PLACE);

/** A screen whose `Stage` holds a `Picture` and a `ScreenCaption`. */
export const PictureFrame = ({ place, children, ...rest }: ScreenFrameProps) => (
  <Screen {...rest}>
    <ScreenHeader place={place} />
    <PlaceContext value={place}>{children}</PlaceContext>
  </Screen>
);
