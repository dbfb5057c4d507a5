import { describe, expect, it } from 'vitest';
import { RUN_BOTH_COMMANDS } from '../describe-commands.ts';
import { describeCluster, importOne, tryImport } from './import.testkit.ts';

const [clusters, instances] = describeCluster(['a 1 r6g.large', 'b 1 r6g.large']);
const json = (value: unknown) => JSON.stringify(value, null, 2);

function problemOf(...inputs: readonly unknown[]): string {
  const result = tryImport(...inputs);
  return result.ok ? '' : result.problem;
}

const properties = (name: unknown, cluster: unknown = { Ref: 'Shop' }) => ({
  DBInstanceIdentifier: name,
  DBClusterIdentifier: cluster,
  DBInstanceClass: 'db.r6g.large',
  Engine: 'aurora-mysql',
  AvailabilityZone: 'eu-north-1a',
});
const template = (...all: readonly object[]) => ({
  Resources: {
    Shop: { Type: 'AWS::RDS::DBCluster', Properties: { Engine: 'aurora-mysql' } },
    ...all.map((Properties) => ({ Type: 'AWS::RDS::DBInstance', Properties })),
  },
});
const UNNAMED_READER = template(properties('shop-1'), properties({ 'Fn::Sub': 'shop-2' }));
const YAML_TEMPLATE = `Resources:
  Writer:
    Type: 'AWS::RDS::DBInstance'
    Properties:
      DBClusterIdentifier: !Ref Shop
      AvailabilityZone: !Select [0, !GetAZs ""]
`;
const urn = 'urn:pulumi:dev::shop::aws:rds/clusterInstance:ClusterInstance::shop-1';
const inputs = { identifier: 'shop-1', instanceClass: 'db.r6g.large' };
const ackInstance = {
  apiVersion: 'rds.services.k8s.aws/v1alpha1',
  kind: 'DBInstance',
  spec: { dbInstanceIdentifier: 'shop-1', dbInstanceClass: 'db.r6g.large' },
};
const moduleResult = { changed: false, instances: [{ db_instance_identifier: 'shop-1' }] };

/** Files that declare databases. */
const DECLARATIONS: readonly (readonly [tool: string, text: string])[] = [
  ['a CloudFormation template', json(UNNAMED_READER)],
  [
    'a CloudFormation template',
    json(template(properties('shop-1'), properties('blog-1', { Ref: 'Blog' }))),
  ],
  ['a CloudFormation template', json(template(properties('shop-1', 'shop')))],
  ['a CloudFormation template', json(template(properties(undefined)))],
  ['a CloudFormation template', json(template())],
  ['a CloudFormation template', json(UNNAMED_READER.Resources)],
  ['a CloudFormation template', json({ TemplateBody: UNNAMED_READER, StagesAvailable: [] })],
  ['a CloudFormation template', json({ TemplateBody: YAML_TEMPLATE })],
  ['a CloudFormation template', YAML_TEMPLATE],
  [
    'a CloudFormation template',
    `Db:\n  Type: AWS::RDS::DBInstance\n  Properties: ${json(properties('shop-1', 'shop'))}`,
  ],
  ['a CloudFormation stack', json({ StackResources: [{ LogicalResourceId: 'Shop' }] })],
  ['CDK', json({ ...UNNAMED_READER, Metadata: { 'aws:cdk:path': 'Shop/Db' } })],
  ['CDK', `${YAML_TEMPLATE}  CDKMetadata:\n    Type: AWS::CDK::Metadata\n`],
  [
    'CDK',
    "import * as rds from 'aws-cdk-lib/aws-rds';\nnew rds.DatabaseCluster(this, 'Shop', {});",
  ],
  ['CDK', 'from aws_cdk import aws_rds as rds\nrds.DatabaseCluster(self, "Shop")'],
  ['Pulumi', json({ version: 3, deployment: { resources: [{ urn, outputs: inputs }] } })],
  ['Pulumi', json({ steps: [{ op: 'create', urn, newState: { inputs } }] })],
  ['Pulumi', 'name: shop\nruntime: yaml\nresources:\n  db:\n    type: aws:rds:Cluster\n'],
  ['Pulumi', 'import * as aws from "@pulumi/aws";\nnew aws.rds.Cluster("shop", {});'],
  ['Ansible', '- hosts: localhost\n  tasks:\n    - amazon.aws.rds_instance:\n        id: shop-1\n'],
  ['Ansible', '- name: Create\n  rds_cluster:\n    db_cluster_identifier: "{{ shop }}"\n'],
  ['Ansible', `localhost | SUCCESS => ${json(moduleResult)}`],
  ['Kubernetes', json(ackInstance)],
  ['Kubernetes', json({ apiVersion: 'v1', kind: 'List', items: [ackInstance] })],
  ['Kubernetes', '---\napiVersion: rds.aws.upbound.io/v1beta1\nkind: ClusterInstance\n'],
  ['Kubernetes', 'apiVersion: v1\nitems:\n- apiVersion: rds.aws.crossplane.io/v1alpha1\n'],
  ['Terraform configuration', json({ resource: { aws_rds_cluster: { shop: {} } } })],
];

describe('the files of other tools', () => {
  const expectRefusal = (tool: string, ...all: readonly unknown[]) => {
    const problem = problemOf(...all);
    expect(problem).toContain(tool);
    expect(problem).toContain(RUN_BOTH_COMMANDS);
    expect(problem).not.toMatch(/shop/i);
  };

  it.each(DECLARATIONS)(
    'names %s, however it is saved and whatever is beside it (%#)',
    (tool, text) => {
      const windows = `\ufeff${text.replaceAll('\n', '\r\n')}`;
      for (const saved of [text, Buffer.from(windows), Buffer.from(windows, 'utf16le')])
        expectRefusal(tool, saved);
      expectRefusal(tool, clusters, text);
      expectRefusal(tool, `${json(clusters)}\n${text}\n${json(instances)}`);
    },
  );

  it.each([
    ['CloudFormation', json(UNNAMED_READER).slice(0, -40)],
    ['CloudFormation', `// Shop\n${json(UNNAMED_READER).replace('",', '", // Comment')}`],
    ['CloudFormation', json([clusters, UNNAMED_READER])],
    ['CloudFormation', json(json(UNNAMED_READER).split('\n'))],
    ['Pulumi', 'Previewing update (dev):\n +   └─ aws:rds:Cluster  shop  create\n'],
    ['Pulumi', 'import pulumi_aws as aws\naws.rds.Cluster("shop")'],
    ['Ansible', `TASK [debug] ***\nok: [localhost] => ${json({ msg: moduleResult.instances })}`],
    ['Kubernetes', 'Name:  shop\nAPI Version:  rds.services.k8s.aws/v1alpha1\n'],
  ])('names %s in a log, or in a damaged or merged file (%#)', expectRefusal);
});

it.each([
  ['parameters', { Parameters: properties('shop-1', 'shop') }],
  ['a runbook', { mainSteps: [{ inputs: properties('shop-1', 'shop') }] }],
  ['a request', { ...properties('shop-1', 'shop'), ApplyImmediately: true }],
  ['a security finding', { Details: { AwsRdsDbInstance: properties('shop-1', 'shop') } }],
  ['an instance without a name', [properties('shop-1', 'shop'), properties(null, 'shop')]],
  ['a query that drops the names', [properties(undefined, 'shop')]],
  ['backups', [{ ...properties('shop-1', 'shop'), RestoreWindow: {} }]],
])('refuses %s, which only has the keys of an output', (_, input) => {
  expect(problemOf(clusters, input)).toContain('keys that AWS uses');
});

describe('an output that mentions another tool', () => {
  const expected = importOne(clusters, instances);
  const TagList = [
    { Key: 'aws:cdk:path', Value: urn },
    { Key: 'crossplane-kind', Value: 'cluster.rds.aws.upbound.io' },
  ];
  const tagged = json({ DBClusters: [{ TagList, ...clusters.DBClusters[0] }] });
  const trimmed = instances.DBInstances.map(({ DBInstanceStatus: _, ...rest }) => rest);

  it.each([
    ['tags', tagged + json(instances)],
    [
      'a deployment log',
      `[WARNING] aws-cdk-lib\nCREATE_COMPLETE | AWS::RDS::DBCluster\n${json([clusters, instances])}`,
    ],
    [
      'an Ansible task that prints it',
      `ok: [localhost] => ${json({ msg: { ...clusters, ...instances } })}`,
    ],
    ['keys of the user’s own', { prod: { main: clusters.DBClusters[0], all: instances } }],
  ])('is read, given %s', (_, input) => {
    expect(importOne(input)).toEqual(expected);
  });

  it('is read after a query has trimmed and regrouped its instances', () => {
    const byName = Object.fromEntries(trimmed.map((each) => [each.DBInstanceIdentifier, each]));
    for (const input of [{ mine: trimmed }, byName, { writer: trimmed[0], reader: trimmed[1] }])
      expect(importOne(clusters, input).topology).toEqual(expected.topology);
  });

  it('is still reported as cut off', () => {
    expect(problemOf(tagged.slice(0, -20))).toContain('cut off');
  });

  it('is read from a Terraform state that also manages stacks and manifests', () => {
    const resources = [
      ['aws_rds_cluster_instance', { identifier: 'shop-1', cluster_identifier: 'shop' }],
      ['aws_cloudformation_stack', { template_body: YAML_TEMPLATE }],
      ['kubernetes_manifest', { manifest: { apiVersion: 'v1', kind: 'ConfigMap' } }],
    ].map(([type, values]) => ({ mode: 'managed', type, values }));
    const state = { format_version: '1.0', values: { root_module: { resources } } };
    for (const input of [state, resources, resources.map(json).join('\n')])
      expect(importOne(input).names.instances).toEqual({ W: 'shop-1' });
  });
});
