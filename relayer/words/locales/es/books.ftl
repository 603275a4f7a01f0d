## The books

page-books = Contabilidad
table-books = Cuentas
problem-no-books = Este grupo no lleva sus cuentas aquí.
books-currency = Moneda de vuestras cuentas
wizard-hint-currency = Vuestro dinero se queda en el banco. Folkmoot lleva las cuentas y aprueba los pagos.
wizard-no-books = Sin cuentas: tenemos monedas en la cadena
books-lead = El dinero está en la cuenta bancaria del grupo. Un ingreso cuenta cuando lo confirma un segundo miembro.
only-treasurer = La tesorería registra los ingresos y hace los pagos.
download-books = Descargar para la gestoría

## Income

income = Ingreso
reversal = Corrección
opening-balance = Saldo inicial
submit-record-income = Registrar un ingreso
field-income-for = ¿De qué es?
field-payer = Miembro que pagó
hint-payer = Así cuenta para sus cuotas.
field-date = Fecha
field-entries = Detalle
field-reversed = Ingreso que se anula
fault-past-day = Escribe la fecha de hoy o una anterior.
correct-entry = Corregir un error
correct-entry-about = Los apuntes nunca se borran. Anula el incorrecto y registra después el correcto.
submit-reverse = Anular un apunte
to-confirm = Por confirmar
to-confirm-about = Un segundo miembro comprueba cada apunte con la cuenta bancaria.
pending-income = { $name } registró un ingreso de { $amount }
pending-reversal = { $name } anuló un ingreso de { $amount }
submit-confirm-entry = Confirmar el apunte
submit-discard-entry = Descartar el apunte
need-confirm-entry = Confirma un apunte de las cuentas

## Payments

request-about = Una vez aprobado, la tesorería lo paga desde la cuenta bancaria del grupo.
payee-me = Reembolsarme
payee-member = Pagar a otro miembro
payee-supplier = Pagar a un proveedor
field-payment-for = ¿Para qué es?
hint-payment-for = Es el título que votan los miembros.
field-supplier = Nombre del proveedor
field-supplier-bank = Datos bancarios del proveedor
field-receipt = Recibo o factura (opcional)
hint-receipt = Una foto o un PDF de hasta 2 MB. Solo los miembros pueden abrirlo.
field-pay-from = Pagar sin votación
from-allowance = De la asignación de { $role }: quedan { $left }
receipt-file = Recibo: { $name }
problem-receipts-of-group = Este grupo no tiene espacio para más recibos. Envía la solicitud sin él.
to-pay = Por pagar
nothing-to-pay = No hay pagos aprobados pendientes.
field-bank-reference = Referencia de la transferencia
hint-bank-reference = Haz primero la transferencia. Marcarla como pagada no se puede deshacer.
submit-mark-paid = Marcar como pagado
marked-paid = Marcado como pagado.
need-pay = Haz un pago aprobado
payment-transfer = Transferencia bancaria
payment-booked = Anotado en las cuentas
awaiting-transfer = pendiente de transferencia
maybe-paid = Puede que esta transferencia ya se haya hecho. El sitio se restauró desde una copia de seguridad ({ $day }) y no sabe qué se pagó después. Consulta primero la cuenta bancaria y no pagues dos veces.
payee-is-frozen = Se está recuperando la cuenta de este miembro. No pagues hasta que se resuelva.

## Bank details

page-bank-details = Tus datos bancarios
col-bank-details = Datos bancarios
field-bank-details = Titular y número de cuenta
add-bank-details = Añadir datos bancarios
bank-details-missing = La tesorería necesita tus datos bancarios para reembolsarte. Puedes añadirlos ahora o más tarde.
bank-details-private = La tesorería los ve cuando tiene que pagarte. Mientras el grupo no tenga tesorería, los ven todos los miembros con voto.
bank-details-notice = Un cambio posterior entra en vigor pasados { $time }, para que puedas cancelar uno que no hayas hecho tú.
bank-details-saved = Tus datos bancarios se han guardado.
bank-details-announced = Tus datos bancarios cambian a { $details }: { $at }. Si no has sido tú, cancela el cambio y avisa a la tesorería.
bank-details-changing = Los datos bancarios de este miembro cambian: { $at }. Pregúntale antes de pagar.
submit-keep-bank-details = Cancelar el cambio
no-bank-details = No se han indicado datos bancarios. Pídeselos al beneficiario.
need-bank-details = Tus datos bancarios van a cambiar
problem-frozen = No puedes cambiar esto mientras se recupera tu cuenta.

## The bank's statement

bank-statement = Extracto bancario
no-statement = Importa un extracto para registrar sus ingresos y comprobar que las cuentas coinciden con el banco.
field-statement = Extracto
hint-statement = Un archivo CSV de la web de tu banco. Importarlo todavía no cambia nada en las cuentas.
submit-import-statement = Importar el extracto
bank-agrees = Las cuentas coinciden con el banco: { $amount } a fecha de { $day }.
bank-differs = A fecha de { $day }, el banco muestra { $bank } y las cuentas muestran { $books }.
bank-all-found = Todos los movimientos hasta { $day } están en las cuentas. El extracto no indica un saldo que comparar.
bank-some-missing = Algunos movimientos hasta { $day } no están en las cuentas.
bank-missing = Ingresos que no están en las cuentas
submit-record-missing = Registrar estos ingresos
bank-unexplained = Pagos que no están en las cuentas
bank-unexplained-about = Cada uno de ellos, incluidas las comisiones, necesita una solicitud aprobada y marcada como pagada.
fault-statement-headings = Ninguna fila tiene encabezados de fecha e importe. Llama a las columnas «Fecha», «Concepto» e «Importe» y vuelve a importar el archivo.
fault-statement-empty = El extracto no tiene movimientos.
fault-statement-cells = La línea { $line } tiene unas comillas rotas o más celdas que encabezados.
fault-statement-date = Línea { $line }: { $cell } no es una fecha.
fault-statement-amount = Línea { $line }: { $cell } no es un importe en { $currency }.
bank-absent = En las cuentas, pero no en el extracto
payee-group = Pagar a otro grupo
fault-payee-books = Elige otro grupo de este sitio que lleve sus cuentas en { $currency }. A cualquier otro grupo, págale como a un proveedor.
debts = Entre grupos
debts-about = Un pago a otro grupo es una deuda hasta que ese grupo lo registra y lo confirma.
debt-owed = Debemos { $amount } a { $group }, aprobado { $day }
debt-due = { $group } nos debe { $amount }, aprobado { $day }
submit-record-received = Ha llegado: registrarlo
payment-from-group = Pago de { $group }

# Paying in coins from another account
field-paying-account = Pagar desde
hint-paying-account = La dirección de la cuenta de Keplr que tiene el dinero. Autoriza este pago y no obtiene voto.
pay-in-dues = Solo cuenta para tus cuotas si la cuenta que paga es una de las carteras de tu página de miembro.
pay-in-payout = Antes de tu primera aportación, indica la dirección a la que se te debe devolver. Podrás aportar cuando esa dirección entre en vigor, normalmente a los 7 días.

## Joint books

problem-treasurer-only = Solo la tesorería puede hacer esto. En un grupo conjunto, los pagos los hace la tesorería del titular de la cuenta.
problem-not-waiting = Esto no está pendiente en las cuentas. Puede que alguien ya se haya ocupado.
problem-not-the-confirmer = Otra persona debe confirmar este apunte. En los libros conjuntos, es el tesorero de otro socio.
problem-statement-unreadable = No se puede leer el extracto bancario.
problem-no-bank-account = Un grupo conjunto no tiene extracto propio. Impórtalo en el grupo titular de la cuenta.
problem-books-not-open = Estas cuentas no están abiertas: el proyecto aún no ha empezado o ya ha terminado.
problem-books-started = Este grupo ya lleva cuentas conjuntas.
problem-no-joint-books = Este grupo no lleva cuentas conjuntas.
problem-books-not-a-partner = Tu grupo no es socio de ese grupo conjunto.
problem-no-shared-currency = Para llevar cuentas conjuntas, todos los socios deben llevar sus cuentas en este sitio y en la misma moneda.
books-lead-joint = El dinero está en la cuenta bancaria de { $group }. Un ingreso cuenta cuando lo confirma un segundo socio.
books-forming = No transfieras dinero todavía. Las cuentas se abren cuando todos los socios estén de acuerdo.
books-called-off = Este proyecto se canceló. Todas las aportaciones han vuelto a las cuentas de cada socio.
books-closed = Este proyecto se ha cerrado. La página de contabilidad de cada socio muestra lo que aún se le debe.
books-in-account = En la cuenta de { $group }
books-paid-in = Aportado
books-paid-in-by = Socios que han aportado: { $count } de { $all }
books-unpaid = Aprobado, aún sin pagar
books-unpaid-count = Transferencias por hacer: { $count }
books-shares = La parte de cada socio
books-shares-about = Es lo que recuperaría cada uno si saliera hoy.
books-put-in = Aportó { $amount }
books-held = Esta cuenta también guarda { $amount } de { $venture }. Registra primero los ingresos de ese grupo en sus propias cuentas.
to-confirm-joint = La tesorería de un socio registra el apunte y la de otro lo confirma. Uno de los dos debe ser el titular de la cuenta.
books-sole-partner = Solo queda un socio, así que sus miembros lo confirman por votación.
books-put-to-vote = Someter a votación
books-title-confirm = Confirmar un apunte de { $amount }
debt-share = { $group } aporta { $amount }, aprobado: { $day }
submit-pay-share = Registrar nuestra aportación
books-record-own = Registrarlo en nuestras cuentas
books-transfer-to = Transfiérelo primero a la cuenta bancaria de { $group }. Su tesorería puede darte los datos.
books-same-account = No hace falta transferencia, porque el dinero se queda en la cuenta bancaria de { $group }.
books-debt-recorded = Ya está registrado y falta confirmarlo.
books-share-cancelled = Aportación anulada
books-refund = Parte del dinero sin gastar
books-paid-for = La tesorería de { $group } lo paga con el dinero de { $venture }.
request-about-joint = Cuando los socios lo aprueben, lo pagará la tesorería del titular de la cuenta.
request-about-joint-member = Los miembros de todos los socios verán el nombre de quien cobra. Cuando lo aprueben, la tesorería del titular de la cuenta verá los datos bancarios y pagará.
books-requests = Aportaciones solicitadas
books-requests-about = Cada socio decide por su cuenta.
books-share-request = { $venture } pide a { $group } que aporte { $amount }
books-handover = { $from } debe transferir { $amount } a { $to }, que ahora guarda el dinero de { $venture }
books-handover-about = Seguirá aquí hasta que el nuevo titular confirme que el dinero ha llegado.
submit-accept-handover = Ha llegado
books-would-get-back = A día de hoy, { $group } recuperaría { $amount }.
books-would-hand-over = Transferiría el resto del dinero al socio con la mayor aportación.
page-books-start = Abrir cuentas conjuntas
books-about-start = { $group } puede llevar las cuentas del dinero que guarde un socio en su banco. Indica un importe para pedir a los socios un primer total.
field-books-holder = ¿En la cuenta de quién se guarda el dinero?
field-books-split = ¿Cómo se reparte el importe?
books-split-equal = A partes iguales
books-split-votes = Según los votos de cada socio
page-books-ask = Pedir a los socios que aporten más
books-about-ask = Indica cuánto dinero más necesita { $group }. Se reparte según lo aportado por cada socio y sustituye a cualquier petición anterior. Los socios votan primero la petición. Después, cada uno vota si paga su parte.
books-title-ask = Pedir { $amount } más a los socios
page-books-pay-in = Hacer una aportación
books-about-pay-in = Lo votan los miembros de { $group }. No se paga nada sin su acuerdo.
books-title-pay = Aportar { $amount } a { $venture }
page-books-leave = Salir de este proyecto
books-about-leave = Lo votan los miembros de { $group }. Al socio que sale se le debe su parte del dinero sin gastar, descontados los pagos aprobados.
books-title-leave = Salir de { $venture }
page-books-close = Cerrar este proyecto
books-about-close = Todos los socios salen de { $group } y se reparte el dinero sin gastar. No se puede deshacer.
books-title-close = Cerrar { $venture }
need-pay-share = Haz la aportación de tu grupo
need-record-debt = Registra un pago de otro grupo
need-answer-share-request = Piden a tu grupo que aporte más
need-hand-over = Transfiere el dinero de un proyecto a su nuevo titular
need-accept-handover = Confirma que ha llegado el dinero de un proyecto
