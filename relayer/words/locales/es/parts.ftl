## The partners' accounts, and their settlement

table-parts = La parte de cada socio
col-parts-period = Periodo
col-parts-partner = Socio
col-parts-ratio = Proporción
col-parts-opening = Al inicio
col-parts-shares = Aportaciones aprobadas
col-parts-result = Ingresos menos gastos
col-parts-adjustment = Ajuste
col-parts-part = Parte
parts-current = Actual
parts-until = Hasta el { $day }
parts-together = En conjunto
parts-about = Lo que aporta un socio se suma solo a su propia parte. Los ingresos y los gastos se reparten según la proporción.
parts-about-columns = Los importes de cada fila suman la parte. Un ajuste evita que una parte baje de cero, o mantiene las reservas en el grupo. Cuando cambian los socios empieza un periodo nuevo.
parts-put-in-and-owes = Aportó { $amount }, y faltan { $unpaid }
parts-old-rule = Este proyecto usa una versión anterior de Folkmoot. Sus devoluciones dependen de todo lo aportado, así que quien aporta más tarde carga con gastos anteriores.
parts-capped = El socio que sale recibe como máximo lo que aportó, porque este grupo está supervisado o tiene personas entre sus votantes. Solo la decisión de cerrar reparte el resto.
parts-keeps-reserves = Este grupo empezó sin aportaciones, así que conserva sus reservas. El socio que sale recibe como máximo lo que aportó. Solo el cierre reparte el resto.
parts-old-partner = El sitio de { $group } usa una versión anterior, y puede bloquear esto o no mostrarlo. En ese caso su sitio necesita una actualización, o podéis saldarlo fuera del sitio.
parts-refund-changed = Desde la actualización, tu grupo recuperaría { $after } al salir, en lugar de { $before }
parts-would-join = Los socios actuales conservan sus partes, que suman { $amount }. Un socio nuevo solo participa en los ingresos y gastos posteriores.
parts-would-pay-in = La parte de { $group } pasaría de { $before } a { $after }. Le correspondería { $fraction } de los ingresos y gastos posteriores.
parts-would-fill-deficit = Los primeros { $amount } cubrirían gastos anteriores que los demás socios han asumido en su lugar.
parts-would-set-off = { $debtor } ya no tendría que pagar { $amount } de su aportación pendiente.
parts-would-owe = { $debtor } debería { $amount } directamente a { $creditor }, en lugar de debérselo al proyecto.
parts-would-wait = Los apuntes y pagos pendientes aún pueden cambiarlo. La devolución espera hasta 30 días por un apunte, y hasta 120 por un pago.
parts-refund-waits = La devolución de { $venture } a { $group } espera un apunte, un pago o un traspaso. Por ahora es de { $amount }, y será definitiva a más tardar el { $day }.
parts-withheld = { $group } conserva el derecho a un máximo de { $amount } si se reparten las reservas de { $venture }.
parts-awaits-holder = El titular de la cuenta ha salido. Los nuevos apuntes y pagos deben esperar a que su devolución sea definitiva.
parts-entry-of-former = Está en las cuentas de { $venture }. La devolución de tu grupo depende de este apunte.
parts-entry-too-large = Se ha transferido otro importe. Espera al resto, o descarta este apunte.
parts-share-in-part = Han llegado { $amount } de la aportación de { $group }, que aún no están en las cuentas conjuntas.
parts-share-bounced = Se han devuelto { $amount } de la aportación de { $group }, que siguen en las cuentas conjuntas.
parts-refund-from-debt = Devolución, pagada con una deuda con el proyecto
parts-share-assigned = Aportación pendiente, usada para una devolución
parts-mark-disputed = Esta aportación se marcó como pagada, pero la devolución no la contó. Si el dinero llegó, hay que devolverlo. Si no llegó, el pagador retira esa línea.
parts-claim-heading = Reclamación de { $payee } a { $payer } por { $amount }
parts-claim-disputed = Un apunte de { $amount } en { $venture } quedó sin confirmar al cambiar sus socios. Si ese dinero se movió de verdad, este pago lo reparte con justicia.
parts-claim-late = Un apunte de { $amount } en { $venture } incluye dinero de antes de que cambiaran sus socios. Este pago lo reparte entre los socios de entonces.
parts-claim-of-holder = El sitio del proyecto no responde desde que tu grupo salió. Esta es vuestra última parte conocida, que ya está en vuestra cuenta bancaria. Guardad el resto para los demás socios.
parts-claim-entry = Liquidación con { $venture }
parts-title-pay-claim = Pagar { $amount } a { $group } por su reclamación de { $venture }
offer-pay-claim = La reclamación es correcta
about-pay-claim = Vuestros miembros votan si se paga. Si no es correcta, márcala como saldada y explica el motivo.
submit-pay-claim = Proponer pagarla
problem-claim-needs-vote = Vuestros miembros deben votar primero el pago de esta reclamación.

## Late costs, short handovers and waiting items

parts-waiting-entry = Aún sin confirmar: { $entry }.
parts-waiting-payment = Aprobado, pero aún no definitivo: { $amount } para { $title }.
parts-handover-in-part = El proyecto podrá gastar { $amount } más cuando el nuevo titular de la cuenta confirme que ha llegado. El resto se sigue debiendo.
parts-cost-heading = Un gasto conjunto de { $amount } que ha pagado { $payer }
parts-cost-of-holder = Los reembolsos de { $venture } no incluyeron este gasto de { $amount }, así que va en la contabilidad del titular de la cuenta. Lo que deben por él los demás socios aparece por separado. Si el banco nunca lo pagó, retira la línea.
parts-not-cancelled-by-committee = El comité no ha anulado este pago, así que su dinero se contaría dos veces.
problem-late-cost-of-holder = Este proyecto se ha cerrado, así que solo la tesorería del titular de la cuenta puede registrar un gasto. Envía la factura a ese grupo.
