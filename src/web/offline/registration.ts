import { isSaveDataOn } from '../../app/browser/save-data.ts';

/** Returns the version that the build wrote into the page's `<meta name="build">` tag. */
export const currentBuildVersion = (): string | undefined =>
  document.querySelector<HTMLMetaElement>('meta[name="build"]')?.content;

/** Registers the service worker. Its URL determines whether it precaches the app. */
export const registerWorker = (): Promise<ServiceWorkerRegistration> =>
  navigator.serviceWorker.register(isSaveDataOn() ? './sw.js?save-data' : './sw.js');

/** Returns the most recently installed or installing worker of a registration. */
export const newestWorker = (registration: ServiceWorkerRegistration): ServiceWorker | null =>
  registration.installing ?? registration.waiting ?? registration.active;
