/** Reads the settings that each instance has for itself, so that a new reader can get the writer's. */
import type { InstanceSettings } from '../cluster.ts';
import { asBoolean, asList, asNumber, asObject, asText, type JsonObject } from './json-fields.ts';

/** Takes an instance of the AWS CLI's output, or the attributes of a Terraform resource. */
export function readSettings(instance: JsonObject): InstanceSettings {
  const read = (aws: string, terraform: string) => instance[aws] ?? instance[terraform];
  const group = asObject(asList(instance['DBParameterGroups'])[0])['DBParameterGroupName'];
  const settings = {
    parameterGroup: asText(group ?? instance['db_parameter_group_name']),
    isPublic: asBoolean(read('PubliclyAccessible', 'publicly_accessible')),
    certificate: asText(read('CACertificateIdentifier', 'ca_cert_identifier')),
    upgradesItself: asBoolean(read('AutoMinorVersionUpgrade', 'auto_minor_version_upgrade')),
    maintenanceWindow: asText(read('PreferredMaintenanceWindow', 'preferred_maintenance_window')),
    monitoringSeconds: asNumber(read('MonitoringInterval', 'monitoring_interval')),
    hasInsights: asBoolean(read('PerformanceInsightsEnabled', 'performance_insights_enabled')),
    insightsDays: asNumber(
      read('PerformanceInsightsRetentionPeriod', 'performance_insights_retention_period'),
    ),
  };
  return Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== null));
}

/** Keeps the settings on which the sources that have them agree. */
export function agreedSettings(sources: readonly InstanceSettings[]): InstanceSettings {
  const entries = sources.flatMap((each) => Object.entries(each));
  return Object.fromEntries(
    entries.filter(([key, value]) => entries.every(([k, v]) => k !== key || v === value)),
  );
}
