/**
 * Names the infrastructure tool that a file belongs to. The drill reads none of these formats, so a
 * match only chooses the error message. The patterns match both JSON and YAML.
 */

/** A tool's files can embed those of the tools below it, so the first match wins. */
const FORMATS: readonly (readonly [name: string, pattern: RegExp])[] = [
  [
    'a Pulumi program, preview or state',
    /urn:pulumi:|pulumi:pulumi:Stack|@pulumi\/|\bpulumi_aws|github\.com\/pulumi\/|\b(?:using Pulumi|com\.pulumi)\b|\baws(?:-native)?:rds(?:\/\w+)?:[A-Z]|\bnew aws\.rds\./,
  ],
  ['a Terraform configuration', /"aws_rds_cluster(?:_instance)?"\s*:\s*[{[]|\bfrom ["']?cdktf/],
  [
    'an AWS CDK app or the CloudFormation that it synthesized',
    /aws:cdk:|AWS::CDK::|\/cdk-bootstrap\/|"cdk:(?:tree|asset-manifest)"|aws-cdk-lib|@aws-cdk\/|\baws_cdk\b|\bawscdk\b|Amazon\.CDK|\brds\.DatabaseCluster\(/,
  ],
  [
    'an Ansible playbook or its output',
    /\b(?:amazon|community)\.aws\.rds|^[ \t-]*rds_(?:cluster|instance)(?:_info)?:\r?$|^[- ] hosts: \w|^(?:PLAY|TASK|ok:|changed:) \[|\| (?:SUCCESS|CHANGED) =>|"changed"\s*:\s*(?:true|false)/m,
  ],
  [
    'a Kubernetes manifest',
    /\bapiVersion["']?\s*:\s*["']?(?:[\w.-]+\/)?v\d|\brds\.(?:services\.k8s\.aws|aws\.(?:m\.)?(?:crossplane|upbound)\.io)/,
  ],
  [
    'a CloudFormation template',
    /AWSTemplateFormatVersion|\bType\\?["']?\s*:\s*\\?["']?AWS::\w+::|"TemplateBody"|"Fn::[A-Z]|\{\s*"Ref"\s*:/,
  ],
  [
    'the description of a CloudFormation stack',
    /\b(?:StackId|LogicalResourceId|ParameterKey)"?\s*:/,
  ],
];

/** Returns the name of the format, with its article, or null if the text is in none of them. */
export const nameOtherFormat = (text: string): string | null =>
  FORMATS.find(([, pattern]) => pattern.test(text))?.[0] ?? null;

const DECLARATION =
  /^[ \t-]*(?:["']?[Tt]ype["']?: *["']?(?:AWS::RDS|aws:rds)|apiVersion: |(?:(?:amazon|community)\.aws\.)?rds_(?:cluster|instance)(?:_info)?:\r?$)|\b(?:new aws\.rds\.Cluster|rds\.DatabaseCluster)\(/m;

/** True if text declares resources. A terminal's log of a deployment only mentions them. */
export const declaresResources = (text: string): boolean => DECLARATION.test(text);
