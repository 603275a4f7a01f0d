## Around every page

skip = Saltar al contenido
as-of = Última actualización: { $at } (bloque { $height } de { $chain }).
may-be-old = Ahora mismo no podemos actualizar este grupo, así que esta página puede estar desactualizada.
site-paused = Las votaciones y los demás cambios están en pausa, porque puede que el reloj de este sitio esté mal. No se pierde nada. Avisa a quien administra el sitio.
site-catching-up = Este sitio se está poniendo al día tras haber estado fuera de servicio. En un momento podrás volver a votar y a hacer cambios.
site-was-down = Este sitio estuvo fuera de servicio entre el { $from } y el { $to }.
site-was-down-deadlines = Los plazos de votación no se ampliaron, y una votación interrumpida solo cuenta si su resultado era seguro. Abre esa propuesta para proponerla de nuevo.
group-was-suspended = { $group } estuvo suspendido entre el { $from } y el { $to }.
vote-interrupted = A los miembros les quedó muy poco tiempo para votar, y los votos que faltan podían haber cambiado el resultado. Esta decisión no se llevará a cabo.
vote-being-interrupted = A los miembros les queda muy poco tiempo. Esta decisión solo se llevará a cabo si votan tantos que los demás no puedan cambiar el resultado.
joint-vote-interrupted = Los miembros tuvieron muy poco tiempo para votar, porque el sitio estuvo fuera de servicio o el grupo estuvo suspendido. Los votos que faltan podían haber cambiado el resultado, así que tu grupo no vota Sí.
wait-extended = El plazo de espera se amplía, para que los miembros recuperen el tiempo perdido para cancelar esta decisión.
site-was-down-failed = Puede que por eso esta propuesta no saliera adelante.
review-interrupted = Al grupo de supervisión le quedó muy poco tiempo para revisarla, así que esta decisión no se llevará a cabo.
review-being-interrupted = Al grupo de supervisión le queda muy poco tiempo. Si no se amplía su revisión, esta decisión no se llevará a cabo.
submit-propose-again = Proponer de nuevo
proposed-again = Ver la nueva propuesta
restored-site = Este sitio se restauró desde una copia de seguridad. Se perdió todo lo que se hizo aquí entre el { $backup } y el { $restore }, incluidos votos, pagos, comentarios y cambios de miembros. Vuelve a hacerlo y borra de nuevo lo que hubieras borrado. Las transferencias bancarias no se deshicieron, así que consulta el banco antes de repetir una. Si usas un enlace privado de calendario, crea uno nuevo.
restored-relayer = Este sitio se restauró desde una copia de seguridad. Se perdieron los comentarios, archivos, encuestas y votos aún sin contar enviados entre el { $backup } y el { $restore }. Los votos contados y los pagos están a salvo. Revisa tus votos y borra de nuevo lo que hubieras borrado. Si usas un enlace privado de calendario, crea uno nuevo.
rows = { $first } a { $last } de { $all }
rows-range = { $first } a { $last }
rows-before = Anteriores
rows-next = Siguientes
of = { $part } de { $all }
block = bloque { $height }
its-relayer = el servidor del grupo
page-home = Inicio
page-proposals = Decisiones
page-seats = Miembros
page-roles = Cargos
page-treasury = Dinero
page-house = Supervisión
page-delegations = Delegaciones
page-talk = Debate
page-charter = Reglas
page-health = Salud
page-record = Acta de la decisión
page-propose = Nueva propuesta
page-preferences = Idioma y zona horaria
page-playground = Zona de pruebas
page-my-words = Mis comentarios
page-sign = Revisar y firmar
page-sign-in = Iniciar sesión
page-receipt = Tu recibo
page-problem = Algo ha salido mal

## Tables: their headings, and what is said of an empty one

table-needs = Tareas pendientes
none-needs = No tienes nada pendiente.
table-decided = Decidido desde tu última visita
table-mine = Tus grupos, cargos y dinero
table-groups = Grupos de este sitio
none-groups = Aún no hay grupos. Vuelve a mirar en un momento.
table-open = Propuestas abiertas
none-open = No hay propuestas abiertas.
table-links = Socios
table-documents = Documentos
table-answers = Requisitos y acuerdos que los cumplen
table-seats = Miembros
table-former = Antiguos miembros
table-holds = En este grupo
table-vacancies = Cargos vacantes, por dedicación
none-vacancies = No hay cargos vacantes.
table-holders = Quién ocupa cada cargo
table-proposals = Las más recientes primero
none-proposals = No se han encontrado propuestas.
proposals-unreadable = { $group } tiene propuestas que este sitio no puede leer y que por eso no muestra: { $proposals }. Puede que esperen tu voto. Pide a quien administra el sitio que lo actualice.
table-ballots = Votos
table-ballot-transactions = Transacciones de los votos
table-silent = Quién no ha votado
table-objections = Objeciones
table-steps = Historial
table-notices = Todas las revisiones
none-notices = Este grupo no ha recibido decisiones para revisar.
table-referred = Nuestras decisiones en revisión
none-referred = No hay decisiones en revisión.
table-sums = Saldo
none-sums = Aún no ha entrado ni salido dinero.
table-liquidity = Disponible y comprometido
table-calendar = Próximos pagos
table-cycles = Rondas de financiación
table-stakes = Aportaciones
table-claims = Pagos pendientes
table-movements = Movimientos
table-delegations = Quién vota por quién
none-delegations = Nadie ha delegado su voto.
table-months = Decisiones por mes
table-deadlock = Propuestas en riesgo
none-deadlock = Ninguna propuesta está bloqueada. Ninguna está empatada ni falta de votantes en el último cuarto de su plazo.
table-fewest = Mínimo de miembros que podrían decidir
table-concentration = Concentración
table-delays = Tiempo de envío de nuestros resultados a los grupos conjuntos
table-drafts = Borradores
none-drafts = No hay borradores. Con la sesión iniciada, cualquier propuesta puede compartirse como borrador.
table-rounds = Rondas de palabra
none-rounds = Aún no hay rondas.
table-circle = Orden de palabra

## Columns and facts

col-about = Asunto
col-address = Dirección
col-chain = Cadena
col-recorded-title = Título registrado
col-agreement = Acuerdo
col-allowance = Queda por gastar
col-amount = Importe
col-answer = Respuesta
col-apprentice = Aprendiz
col-asked-by = Consulta de
col-balance = Saldo
col-buffer = Plazo para enviar nuestro resultado
col-claims = Pagos pendientes
col-commitment = Dedicación
col-common-fund = Dinero del grupo
col-concern-of = Planteada por
col-concerns = Inquietudes
col-cycle = Ronda de financiación
col-decided = Decidida
col-decisions = Decisiones
col-delay = Demora
col-delegate = Delega en
col-denomination = Moneda
col-deposits = Fianzas
col-document = Documento
col-ends = Termina
col-fewest-pass = Para aprobar si el resto vota no
col-fewest-quorum = Para alcanzar el cuórum
col-free = Disponible
col-free-stakes = Aportaciones sin comprometer
col-group = Grupo
col-hash = Suma de verificación (SHA-256)
col-health = Salud
col-house = Grupo supervisor
col-in = Entrada
col-largest = Mayor parte
col-member = Miembro
col-members = Miembros
col-month = Mes
col-next = Siguiente turno
col-objection = Objeción
col-of-all = Parte del total
col-on-demand = Debido a otros
col-open = Propuestas abiertas
col-opened = Abierta
col-out = Salida
col-outcome = Resultado
col-pledged = Comprometido
col-pools = Comprometido por los miembros
col-procedure = Regla de votación
col-promised = Aprobado, aún sin pagar
col-proposal = Propuesta
col-proposed-in = Se propone en
col-in-books-of = En las cuentas de
col-proposer = Propuesta por
col-purpose = Propósito
col-quorum-rate = Con participación suficiente
col-ratification = Votación del grupo supervisor
col-reason = Motivo
col-receipt = Recibo
col-rejection-rate = Rechazadas o bloqueadas
col-relation = Relación
col-requirement = Requisito
col-role = Cargo
col-rule = Regla
col-sender = Enviado por
col-share = Parte de la ronda
col-since = Desde
col-standing = Tipo de miembro
col-status = Estado
col-text = Texto
col-title = Título
col-transaction = Transacción
col-turnout = Han votado
col-until = Hasta
col-vacancies = Plazas vacantes
col-version = Versión
col-veto = Veto
col-vote = Voto
col-wallet = Llave de acceso o cartera
col-weight = Votos
col-what = Qué
col-when = Cuándo
col-who = Pagador o beneficiario
col-why = Motivo
col-your-vote = Tu voto

## Home

no-seat-anywhere = Aún no eres miembro de ningún grupo de este sitio. Para unirte a uno, envía esta dirección a uno de sus miembros. Puedes compartirla sin riesgo:
choose-wallet = Iniciar sesión
need-vote = Votar
need-amend = Tu propuesta está bloqueada
need-objection = Tu objeción sigue abierta
need-notice = Revisar una decisión
need-candidates = Preséntate a la elección o propón a alguien
need-candidacy = Te han propuesto para una elección
need-key-step = Da tu siguiente paso para preparar la clave del escrutinio
need-count = Cuenta los votos secretos
need-nomination = Hay una candidatura
need-wallet = Se va a quitar una de tus formas de acceso
need-offer = Se puede añadir una nueva forma de acceso a tu cuenta
need-pay-out = Tus datos de cobro van a cambiar
need-recovery-plan = Tus personas de confianza o tu código de recuperación van a cambiar
need-recovery = Alguien está recuperando tu cuenta
need-recovery-approval = Alguien ha aprobado una nueva forma de acceso para tu cuenta
need-recovery-contested = La recuperación de tu cuenta espera una decisión
need-recovery-approve = Una recuperación necesita tu aprobación
need-recovery-settle = Una recuperación impugnada necesita una decisión
need-recovery-complete = El plazo ha terminado: completa tu recuperación
has-seat = Miembro: { $seat }
has-representation = Representante
has-role = Cargo { $role }
has-delegated = Delega en { $seat }
has-delegator = Vota por { $seat }
has-stake = Aportación sin comprometer de { $coins }
has-share = Parte de { $coins } en la ronda de financiación { $cycle }
has-claim = Cobro pendiente de { $coins }
playground = Esto es una demostración. El dinero no es real y todo se borra al terminar.
try-a-vote = Prueba a votar
let-time-pass = Adelantar el tiempo

## A group

relation-above = Somos miembros
relation-below = Es miembro de nuestro grupo
relation-house = Revisa nuestras decisiones
relation-reviewed = Revisamos sus decisiones
relation-not-reviewing = Las revisiones no han empezado
relation-founder = Creó nuestro grupo
relation-founded = Creado por nuestro grupo
link-linked = acordado
link-offered = ofrecido, aún sin aceptar
last-change = Último cambio de reglas
wallet-offer-ends = Fin del plazo: { $at }.
wallet-is-offered = Se está añadiendo una forma de acceso a esta cuenta. Confirma con ella para terminar.
wallet-is-dropped = Una forma de acceso se quitará el { $at }.
seat-frozen = Esta cuenta está congelada hasta que su recuperación se complete o se cancele. El miembro aún puede votar y hacer propuestas. No puede mover dinero, darse de baja ni cambiar sus formas de acceso o datos de cobro.
own-seat-frozen = Tu cuenta está congelada hasta que su recuperación se complete o se cancele. Hasta entonces no puedes retirar ni comprometer tu aportación, cobrar lo que se te debe, cambiar tus datos de cobro, gastar una asignación, renunciar a un cargo ni delegar tu voto.
recovery-how-to-settle = Una recuperación impugnada se resuelve por votación. El grupo puede cancelarla o pasar la cuenta a la nueva llave de acceso.
recovery-not-in-effect = La nueva forma de acceso aún no puede usar la cuenta. Debe completar la recuperación tras el plazo de espera.
nominated = El miembro { $by } ha propuesto al miembro { $seat }. Se puede objetar hasta el { $until }.
delegations-graph = Cada flecha va de un miembro a su delegado. La tabla siguiente dice lo mismo.
field-delegated-votes = Qué votaciones
hint-delegated-votes = Vale para las votaciones que aún no han empezado. Avisaremos a esa persona, y podrás seguir votando tú.
delegated-all = Todas las votaciones, incluidas las decisiones conjuntas
delegated-own = Todas las votaciones salvo las decisiones conjuntas
delegated-some = Solo { $procedures }
delegated-joint = las decisiones conjuntas
delegation-received = { $name } ha delegado su voto en ti hasta el { $day }. { $scope }
delegate-votes-for = Tienes el voto delegado de { $names }. Tu voto cuenta también por quien no vote en persona.
delegate-voted-for = También votaste en nombre de { $names }.
stakes-in = Aportaciones en { $denom }
payments-in = Pagos recibidos en { $denom }

## A proposal

status-open = abierta
status-undecided = sin decidir
status-resolving = resolviendo objeciones
status-delayed = aprobada, en espera
status-referred = en revisión
status-passed = aprobada
status-cut-short = interrumpida
status-executed = realizada
status-execution_failed = no se pudo realizar
status-expired = vencida
status-rejected = rechazada
status-no_quorum = pocos votantes
status-blocked = bloqueada
status-vetoed = vetada
status-unreviewed = caducada
status-lapsed = no ratificada
status-withdrawn = retirada
status-superseded = ya no hace falta
status-rescinded = cancelada
step-proposal_opened = Abierta
step-mirror_opened = Se consultó al grupo
step-resolving_began = Empezó la resolución de objeciones
step-proposal_amended = Nueva versión
step-consensus_reached = Aprobada
step-proposal_rejected = No aprobada
step-proposal_referred = Enviada al grupo supervisor
step-cut-short = No se ejecuta porque quedó interrumpida
step-unreviewed = Caducó sin revisión
step-house_spoke = El grupo supervisor respondió
step-proposal_withdrawn = Retirada
step-proposal_rescinded = Cancelada
step-mirror_superseded = Ya no hace falta
step-rolled_up = Resultado enviado al grupo conjunto
step-rolled_up-late = El resultado llegó demasiado tarde para contar
history-voted = { $group } votó: { $vote }
history-no-vote = { $group } no emitió voto
history-late = { $voted }. Llegó demasiado tarde para contar
history-uncounted = { $voted }. Ya no hacía falta
history-not-asked = No se consultó a tiempo a { $group }, que perdió su voto
history-signed-by-group = con la firma de su propia cuenta
history-signed-by-other = con la firma de otra cuenta
step-proposal_executed = Realizada
step-execution_failed = No se pudo realizar
until = hasta el { $at }
waits-for-blocks = El plazo ha vencido. Las reglas añaden un tiempo para que una interrupción no lo acorte, y ese tiempo aún no ha terminado.
is-in-fallback = No se resolvieron las objeciones, así que todos votan de nuevo y decide el recuento.
execution-failed = No se pudo realizar esta decisión y no se movió dinero. Puede reintentarse hasta que caduque, salvo que el grupo la cancele. El motivo:
plain-why-treasury-insufficient-funds = { $funds ->
        [books] Se necesitan { $asked }, pero en la contabilidad hay { $there } disponibles. Registra el saldo inicial u otro ingreso solo si falta en la contabilidad. El dinero de una ronda de financiación ya está registrado, y necesita una propuesta que pague con esa ronda.
       *[coins] Se necesitan { $asked }, pero solo hay { $there } disponibles.
    }
plain-why-books-not-coins = El dinero de este grupo está en un banco, así que solo sirve para hacer pagos. Solicita un pago en la página Dinero.
plain-why-treasury-no-pledges = Nadie ha comprometido dinero para la próxima ronda de financiación.
plain-why-proposal-empty-electorate = El grupo aún no tiene miembros con voto.
plain-why-proposal-empty-office = Nadie podría votar esto, porque { $office } no tiene titular.
plain-why-treasury-amount-too-large = { $amount } es demasiado para registrarlo. El límite es { $max }.
plain-why-treasury-money-reserved = No se paga nada, porque solo quedarían { $balance } y hay { $reserved } reservados para aportaciones, rondas de financiación, cobros pendientes y fianzas.
test-met = ✓ se cumple: { $detail }
test-unmet = ✗ no se cumple: { $detail }
is-certain = ningún voto pendiente puede cambiar el resultado: { $outcome }
former-holder = antiguo miembro { $seat }, hasta el { $date }
you-voted = { $kind ->
        [abstain] Te has abstenido.
        [stand_aside] Te has apartado.
        [block] Has votado bloquear.
        [consent] Has dado tu consentimiento.
        [object] Has presentado una objeción.
        [delegated] Tu voto: { $vote }.
       *[other] Has votado { $vote }.
    }
if-it-passes = Si se aprueba
what-was-proposed = Qué se propuso
what-it-needs = Qué necesita para aprobarse
is-a-statement = Solo deja constancia de una decisión. No se paga ni se cambia nada.
text-is-carried = Este sitio no tiene la descripción, solo su suma de verificación SHA-256 ({ $hash }). Pide una copia a quien hizo la propuesta.
original-unknown = Este sitio no encuentra la propuesta original (suma de verificación { $hash }). No votes hasta que el grupo conjunto te la muestre.
the-common-fund = El grupo
the-pool = La ronda de financiación { $cycle }
would-leave = { $source } tiene hoy { $has }; quedarían { $left }.
would-fail-today = Si se aprobara hoy, no podría llevarse a cabo: { $reason }
would-need-approval = Antes de firmar: { $reason }
would-affect-money = Esto afecta al dinero de un miembro: { $reason }
would-overdraw = { $source } solo tiene hoy { $has } y hacen falta { $needed }. No podrá pagarse si no entra más dinero.
would-need-opening = Hacen falta { $needed }, pero los libros aún están vacíos. No podrá pagarse hasta que se anote y se confirme un saldo inicial u otro ingreso.
would-crowd-out = { $source } tiene hoy { $has }, pero hay { $promised } aprobados y aún sin pagar, y para esto hacen falta { $needed }. No podrá pagarse todo si no entra más dinero.
whole-charter = Reglas completas
no-change = El texto de las reglas no cambia.
line-removed = − Antes: { $line }
line-added = + Después: { $line }
versions = Versiones
version-changed = Cambios de la versión { $version }
version-unknown = Este sitio no tiene el texto anterior, así que solo se comparan los títulos.
objection-raised = abierta
objection-withdrawn = retirada
objection-integrated = resuelta
objection-not-upheld = desestimada
objection-lapsed = sobre una versión anterior
after-the-vote = Después de la votación
the-count = Recuento
how-to-verify = Cualquiera puede comprobar este resultado. Descarga el recibo, que contiene la propuesta, su regla y todos los votos, y ejecuta «folkmoot verify ARCHIVO». La comprobación funciona sin conexión.
record-all-members = Mostrar todos los miembros
verify-record = Verificar esta decisión: recibo, historial y hashes
proposer-outside = Alguien de fuera del grupo
download-record = Descargar el recibo

## Joint proposals

translation = Cómo se convierte el resultado en el voto del grupo
ask-waiting = Aún no se ha consultado a este grupo.
ask-elsewhere = Se consultó a este grupo, pero su votación no se muestra en este sitio.
ask-failed = No pudimos consultar a este grupo y volveremos a intentarlo.
ask-never = No se consultó a tiempo a este grupo, así que no puede votar.

## Houses

what-a-house-is = Un grupo supervisor revisa las decisiones de otro grupo. Puede plantear inquietudes y vetar una decisión, pero no imponerla.
window-extended = La revisión se ha ampliado por las inquietudes planteadas.
unanswered = ninguna todavía
veto-title = Vetar la decisión { $proposal }

## Treasury

how-to-give = El dinero enviado a { $address } pasa a ser del grupo.
table-budgets = Presupuestos
col-budget = Presupuesto
col-spent = Gastado
budget-of-role = Asignación de { $role }, cada { $time }
budget-of-cycle = Ronda de financiación { $cycle }
cycle-ends = Termina la ronda de financiación { $cycle } y se reparte lo que queda
exit-share = De ello, la parte del antiguo miembro { $seat }
history-missing = No se pudo leer el historial hasta el bloque { $height }. Pueden faltar movimientos, así que no se muestran saldos.
history-unexplained = El saldo cambió sin que hayamos encontrado el movimiento. La diferencia figura como «sin explicar», con la fecha en que la detectamos. Los saldos anteriores pueden diferir en esa cantidad.
cause-unexplained = sin explicar
balance-chart = El saldo desde el { $since } hasta ahora; su máximo fue { $highest }. Las cifras están en la tabla de movimientos.
cause-transfer = transferencia
cause-contribution_received = donación
cause-stake_received = aportación
cause-stake_returned = aportación retirada
cause-deposit_taken = fianza
cause-claim_paid = cobro pagado
cause-allowance_spent = gasto de una asignación

## Dues

page-dues = Cuotas
dues-how = Indica cuánto debe cada miembro y las fechas. Cuentan los pagos al grupo hechos desde sus propias carteras en esas fechas. Las aportaciones y las fianzas no cuentan.
dues-sum = { $paid } de { $all } han pagado { $amount }; faltan { $short }.
dues-ask = Escribe un importe mayor que 0 y un primer día; el último día no puede ser anterior al primero.
table-dues = Quién ha pagado y a quién le falta
table-dues-others = Otros pagos recibidos en esas fechas
col-dues-paid = Pagado
col-dues-short = Pendiente
col-dues-last = Último pago

## Discussion

comments-are-private = Los comentarios no son públicos. Solo pueden leerlos los miembros del grupo y quien administra el sitio. Puedes eliminar los tuyos de forma permanente.
how-rounds-go = Cada miembro habla una vez, en su propio nombre. No hay respuestas.
has-spoken = Ya ha hablado
deleted = Borrado por quien lo escribió.
is-a-draft = Esto es un borrador. La votación empieza cuando lo presente quien lo escribió.
is-a-joint-draft = Esto es un borrador. Puede presentarlo un representante, o quien lo escribió puede pedírselo a su propio grupo.
download-words = Descargar todo

## Files and polls

page-file = Archivo
col-file = Archivo
bytes = { $count ->
        [one] 1 byte
       *[other] { $count } bytes
    }
attach-a-file = Adjuntar un archivo
about-files = Hasta { $count } archivos de { $megabytes } MB cada uno. Solo los miembros pueden descargarlos. No se analizan en busca de virus. Un adjunto no forma parte de la votación: para votar un archivo, adóptalo como documento.
page-polls = Encuestas
polls-bind-nobody = Las encuestas no son vinculantes. Para aplicar un resultado, conviértelo en una propuesta y sométela a votación.
table-polls = Las más recientes primero
none-polls = Todavía no ha habido encuestas.
new-poll = Nueva encuesta
new-election = Encuesta sobre un cargo
election-of = Encuesta: { $role }
delete-poll = Eliminar encuesta
col-answered = Han respondido
col-choice = Opción
col-answers = Respuestas
table-interim = Resultados provisionales
table-result = Resultado
you-answered = Has respondido { $choice }.
poll-unanswered = Nadie respondió.
poll-won = La opción con más respuestas fue { $choice }.
poll-tied = Hay un empate entre { $choices }.
poll-quoted = Se consultó a los miembros, sin carácter vinculante: { $title }. Sus respuestas hasta el { $at }, una por puesto:
propose-the-winner = Proponer el nombramiento de quien ganó
propose-the-result = Convertir este resultado en una propuesta
office-is-full = Este cargo no tiene vacantes. Se podrá nombrar a otra persona cuando termine un mandato, o cuando alguien renuncie o sea cesado.

## Founding

page-found = Crear un grupo
page-found-group = Un grupo de personas
page-found-joint = Un proyecto conjunto de varios grupos
page-found-partnership = Un equipo con un grupo de supervisión
page-plan = Resumen
page-invitations = Invitaciones
about-found-group = Una cooperativa, un club o un equipo, con sus propias reglas y su propio dinero.
about-found-joint = Varios grupos colaboran y siguen siendo independientes. Cada uno decide con sus reglas y nunca tiene que aportar más de lo que ha aprobado.
about-found-partnership = Un equipo hace el trabajo y toma las decisiones. Su grupo de supervisión puede detener una decisión, pero no imponerla.
who-pays = Quien administra el sitio paga las comisiones, si las hay, por crear el grupo y por votar, y no tiene voz en el grupo.
chain-is-public = Su nombre, sus reglas, los importes y los votos por número de miembro son siempre públicos. Lo demás depende de quién puede ver el grupo.
no-heir = No has indicado quién recibe el dinero que quede si el grupo cierra, así que nadie lo recibiría. Los miembros pueden decidirlo más adelante.
is-founded = Se ha creado { $group }.
is-seated = Eres miembro de este grupo, como { $name }.
founded-with-it = Grupo nuevo. Se creará junto con los demás cuando confirmes.
partner-gone = Un grupo que elegiste ya no está disponible. Añádelo de nuevo.
plan-founds = Se creará { $name } en { $address }. Solo el propio grupo podrá cambiarlo.
plan-seat = Miembro { $number }: { $seat }
plan-gives = { $founder } le dona { $coins }.
plan-waits-for-groups = No abrirá ninguna propuesta hasta que se haya unido más de la mitad de sus miembros con voto, tarde lo que tarde. Hasta entonces, cada aportación sigue siendo de quien la hizo.
plan-heir = Si el grupo cierra, su heredero recibe el dinero que quede. El heredero es { $heir }.
plan-heir-is-founder = Si el grupo cierra, su heredero recibe el dinero que quede. El heredero es { $heir }, la cuenta que crea el grupo, hasta que las reglas nombren a otro.
plan-no-heir = El grupo no tiene heredero. Si cierra antes de que sus reglas nombren uno, nadie recibirá el dinero que quede.
plan-cannot-wait = Su contrato es demasiado antiguo para esperar a los grupos. El primero que se una podrá decidir solo, y gastar su dinero, hasta que se unan los demás.
plan-pays = { $founder } paga las comisiones por crearlo.
found-one-for-it = Crear un grupo nuevo
table-partners = Grupos participantes
none-partners = Añade al menos dos grupos.
col-lead-time = Tiempo para decidir
take-out = Quitar
the-joint-venture = El proyecto conjunto
times-fit = Hay tiempo suficiente. El grupo más lento necesita { $lead }, más un margen de { $buffer }: en total, { $needed }.
times-too-short = Demasiado corto: el grupo más lento necesita { $lead } y se reserva un margen de { $buffer }. Da a la votación al menos { $needed }.
table-invited = Grupos invitados
has-accepted = ha aceptado
invitation-for = Invitación para { $group }
send-this-link = Envía este enlace a uno de sus miembros. Su grupo votará si acepta.
join-title = Unirnos a { $group }
for-people = Invitar a personas
invite-people = Envía este enlace a tus miembros y a quien quiera unirse. Crearán una llave de acceso o conectarán una cartera. Después, cada persona nueva te enviará un enlace con el que podrás proponer su alta.
ask-for-a-seat = Aún no eres miembro. Envía este enlace a un miembro para que proponga tu alta.
is-done = { $step }: hecho ✓
is-to-do = { $step }: pendiente
col-stakeholders = Partes interesadas
col-team = Equipo
choose-stakeholders = Primero, elige el grupo de las partes interesadas.
choose-team = Ahora elige el equipo que hace el trabajo.
after-the-plan = No se crea nada hasta que confirmes. Después, una lista te guía por el resto: ambos grupos votan su vínculo, el equipo deja que las partes interesadas revisen sus decisiones, y se adoptan el propósito, los requisitos y los acuerdos de trabajo del equipo.
another-team = Elegir otro equipo
begin-anew = Empezar de nuevo
partnership-meet = 1. Reunirse
about-partnership-meet = Las partes interesadas y el equipo forman cada cual un grupo.
partnership-decide = 2. Decidir cómo decidir
about-partnership-decide = Ambos acuerdan su vínculo. Después el equipo somete sus presupuestos, los acuerdos de trabajo y sus reglas a las partes interesadas.
partnership-purpose = 3. Propósito
about-partnership-purpose = Las partes interesadas fijan el propósito.
partnership-requirements = 4. Fijar los requisitos
about-partnership-requirements = Las partes interesadas entregan el propósito al equipo, junto con sus requisitos.
partnership-cell_state = 5. Aprobar los acuerdos de trabajo
about-partnership-cell_state = El equipo indica qué acuerdo cumple cada requisito. La lista solo entra en vigor si la aprueban las partes interesadas.
title-purpose = Nuestro propósito
title-requirements = Nuestros requisitos
title-cell_state = Nuestros acuerdos de trabajo

## Told in time

page-notifications = Avisos
col-feed = Canal de noticias
col-calendar = Calendario
col-link = Enlace
table-meetings = Reuniones
none-meetings = No hay reuniones programadas.
announce-meeting = Programar una reunión
told-of-groups = Tu correo o tu calendario aún no incluyen estos grupos.
calendar-is-private = Tu calendario muestra plazos, reservas y reuniones. Tu canal muestra tus tareas y las novedades de tus grupos. Cualquiera que tenga un enlace puede leerlo. Al crear enlaces nuevos, los anteriores dejan de funcionar.
calendar-copy-now = Copia ahora tus enlaces nuevos. No se volverán a mostrar.
calendar-has-links = Tus enlaces funcionan, pero no se pueden volver a mostrar. Si los has perdido, crea otros nuevos.
date-deadline = fin del plazo de { $title }
date-term = termina el mandato de { $seat } como { $role }
news-opened = { $group }: { $title } está abierta hasta el { $at }
news-closing = { $group }: no has votado { $title }, que se cierra el { $at }
news-decided = { $group }: resultado de { $title }: { $outcome }
news-vetoed = { $group }: { $title } ha sido vetada
news-office = { $group }: tu mandato como { $role } termina el { $at }
digest-line-open = { $group }. { $what }: { $about }
digest-line = { $group }. { $what }: { $about }, hasta el { $at }
by-mail = Correo electrónico
no-mail = Este sitio no envía correo.
mail-goes-to = El correo se envía a { $address }.
mail-unconfirmed = Hemos enviado un enlace de confirmación a { $address }. Ábrelo para empezar a recibir correos.
mail-please-confirm = Alguien ha pedido recibir en esta dirección las novedades de sus grupos o de su sitio. Si has sido tú, confírmalo. Si no, ignora este correo.
mail-confirmed = Confirmado. Recibirás los avisos por correo.
mail-stopped = Te has dado de baja y hemos borrado tu dirección de correo.
