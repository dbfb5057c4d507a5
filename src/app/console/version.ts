import manifest from '../../../package.json' with { type: 'json' };

/** The app version, exposed as `redoscope.version`. The build keeps only this field of the manifest. */
export const APP_VERSION: string = manifest.version;
