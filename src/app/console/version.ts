/** The app version, exposed as `redoscope.version`. */
export const APP_VERSION = '0.1.0';
