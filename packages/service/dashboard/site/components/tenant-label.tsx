/** Renders nothing for the service's own locks and keys, which have no tenant. */
export function TenantLabel({ tenant }: { tenant: string | undefined }) {
  return tenant ? (
    <span class="tenant">
      Tenant <strong translate={false}>{tenant}</strong>
    </span>
  ) : null;
}
