# The wizard
wizard-step-group = Grupo
wizard-step-people = Personas
wizard-step-money = Dinero
wizard-title-group = Describe tu grupo
wizard-title-people = ¿Quiénes forman el grupo?
wizard-title-money = ¿Tiene dinero el grupo?
preset-federation-with-dues = Federación
fact-federation-with-dues-1 = Cada cooperativa tiene un voto
fact-federation-with-dues-2 = Tiene cargos, cuotas y cuenta bancaria propios
fact-federation-with-dues-3 = Una cooperativa vota por delegación o con sus miembros
wizard-options = Más opciones
wizard-rotation = Turnarse en la presidencia, la secretaría y la tesorería
wizard-hint-rotation = Un turno sin respuesta en 14 días pasa al siguiente miembro. Sin turnos, los miembros eligen los cargos.
wizard-hint-list = Una persona por línea: su nombre y su correo. O pega tu hoja de cálculo tal cual, y elige después qué significa cada columna.
wizard-change-list = Cambiar la lista o la privacidad
wizard-read = { $count ->
    [one] Empiezas sin nadie más
   *[other] { $count } nombres, incluido el tuyo
    }
wizard-more-people = { $count } más
wizard-column-name = Nombre
wizard-column-email = Correo
wizard-column-joined = Alta
wizard-column-share = Aportación
wizard-column-owed = Debe
wizard-column-check = Por revisar
wizard-same-name = Mismo nombre que otra fila. Si es la misma persona, deja una sola fila.
wizard-same-address = Misma dirección que otra fila. Si es la misma persona, deja una sola fila.
wizard-on-paper = Ninguno: se invita en papel
wizard-invites-own-address = { $name } tiene tu dirección de correo. Si eres tú, vuelve atrás y elige esa fila como tuya.
wizard-date-order = ¿Qué va primero en la fecha { $cell }?
wizard-day-first = El día
wizard-month-first = El mes
field-share-value = Valor de una participación
hint-share-value = Tu lista parece contar participaciones. Si sus números son importes, lee esa columna como «Capital aportado».
fault-listed-day = { $cell } no es una fecha. Escríbela como 2028-05-31.
fault-listed-amount = { $cell } no se puede leer como un importe en { $currency }. { $fault }
fault-amounts-need-books = Las aportaciones y los atrasos necesitan una moneda. Elige una en el primer paso o no guardes esas columnas.
problem-negative-share = Una aportación no puede ser negativa.
problem-founding-person-unknown = Nadie ocupa esta posición en las listas de miembros.
field-first-officers = Cargos
field-first-rules = Reglas
wizard-hint-officers = Cada persona asume su cargo cuando otros dos miembros confirman que se ha unido.
wizard-next-meeting = Vuestra próxima asamblea anual (opcional)
wizard-hint-next-meeting = Los primeros mandatos sin fecha terminan ese día, o tras un mandato entero si es antes.
fault-first-meeting = La próxima asamblea anual debe ser entre hoy y el { $latest }, pero has escrito el { $day }.
wizard-no-handover = Este sitio crea los grupos con una versión anterior. Hasta que tu grupo vote su actualización, una reunión solo puede sustituir a los cargos desde la última semana de su mandato.
problem-founding-needs-update = Este sitio crea los grupos con una versión anterior, que no tiene «Dos consejeros cualesquiera». Vuelve atrás y cambia esa regla. Podrás añadirla cuando el grupo haya votado su actualización.
wizard-office = Cargo
wizard-no-office = Sin cargo
wizard-officer = Lo ocupa
wizard-nobody = Nadie todavía
wizard-term-ends = Fin del mandato
wizard-more-officers = Añadir miembros del consejo u otros cargos
wizard-unknown-offices = Tu lista también tiene { $titles }. Un título así solo será un cargo si lo eliges abajo.
wizard-outside-board = No están en el consejo: { $names }. Si votan en él, añádelos también como miembros del consejo.
fault-first-term-over = Este mandato terminó el { $day }. Si sigue en el cargo, indica el día de la próxima elección.
fault-first-term-long = Este mandato termina el { $day }, pero las reglas solo lo permiten hasta el { $latest }.
fault-first-officers-many = Puedes cubrir { $limit } cargos, pero has elegido { $count }.
fault-first-role = Las reglas no tienen este cargo, o solo se cubre por votación.
fault-first-person = Esta persona no está en la lista.
fault-first-places = Has elegido a { $count } personas para este cargo, pero las reglas permiten { $limit }.
fault-first-twice = Esta persona tiene este cargo dos veces.
fault-first-cooperatives = Incluye al menos una cooperativa. Una fila con cargo cuenta como una persona.
wizard-change-rules = Cambiar estas reglas
wizard-edit-rules = Cambiar las reglas
wizard-hint-money = Todo esto es opcional. Es un borrador hasta que la tesorería lo revise.
field-balance = Dinero en el banco
field-dues = Cuota de cada miembro
field-first-dues = Primer vencimiento
hint-first-dues = Lo que los miembros deban de antes de este día se anota como atrasos.

# The invitation
join-accepts-terms = Al unirte, aceptas las reglas de abajo.
join-officers-note = Un enlace no da ningún cargo. Otros miembros confirman antes que cada persona se ha unido, y los miembros pueden sustituirla.
mail-invitation-officers = El enlace muestra las reglas del grupo antes de unirte. Estas personas figuran en sus cargos:
first-term-until = { $role } hasta el { $day }
need-renew-invitations = Envía enlaces nuevos para las invitaciones caducadas

# Confirming the officers
page-first-officers = Confirmar los cargos
need-confirm-officers = Confirma los cargos
submit-confirm-officers = Confirmar estos cargos
field-has-joined = ¿Quién te ha dicho que se ha unido?
hint-has-joined = Pregúntales en persona o por teléfono. Marca solo a quienes deban ocupar estos cargos.
first-officers-why = Otra persona podría haber usado una invitación, así que nadie asume un cargo hasta que otros miembros lo confirman.
first-officers-none = Ningún cargo espera confirmación.
first-officers-waiting = Aún sin asumir el cargo
first-officers-wrong = Si alguien figura por error o nunca se une, los miembros pueden votar para dar el cargo a otra persona.
first-officer-absent = Aún no se ha unido
first-officer-confirmations = { $count ->
    [0] Se ha unido, y nadie lo ha confirmado aún
   *[other] Confirmación de { $names } ({ $count } de { $needed })
    }
first-officer-decline = Rechazar mi cargo: { $role }
problem-officers-wait = Aún no se han unido suficientes miembros para confirmar los cargos.
problem-no-officer-chosen = Elige al menos un cargo que aún necesite tu confirmación.
officers-took-office = Ya en el cargo: { $names }
mail-officers-confirmed = Se han confirmado cargos
mail-officers-confirming = Quienes se han unido ya pueden confirmar los cargos
mail-absent-confirming = Tienes una invitación a { $group }, que ya no espera a que se unan todos. Sus miembros ({ $joined } por ahora) ya pueden decidir y confirmar estos cargos:
mail-absent-confirmed = Tienes una invitación a { $group }. Sus miembros ({ $joined } por ahora) han confirmado cargos. Estas personas ocupan un cargo o figuran para uno:
mail-listed-confirming = { $group } ya no espera a que todos inicien sesión. Los miembros que lo han hecho ({ $joined } de { $members }) ya pueden decidir y confirmar estos cargos:
mail-listed-confirmed = Los miembros de { $group } que han iniciado sesión ({ $joined } de { $members }) han confirmado cargos. Estas personas ocupan un cargo o figuran para uno:
mail-absent-join = Para participar, abre el enlace de tu invitación. Si no tienes uno que funcione, pide otro a quien ocupe un cargo. En los primeros 90 días, una mayoría simple puede revocar un cargo.

# The drafts of the books
page-opening = Abrir las cuentas
need-opening = Revisa las cifras iniciales
opening-from-founder = Borrador de quien fundó el grupo
opening-about = Estas cifras son un borrador de quien fundó el grupo. Compáralas con tus registros. Después, otro miembro confirma el saldo, la cuenta bancaria, las aportaciones y los atrasos.
need-confirm-opening-accounts = Revisa las aportaciones y los atrasos iniciales
opening-accounts-by = Las aportaciones y los atrasos iniciales que anotó { $name } necesitan a un segundo miembro
opening-accounts-discarded = Se han descartado las aportaciones y los atrasos iniciales que anotaste
opening-balance-drafted = El saldo inicial aún no está incluido. Es un borrador hasta que la tesorería lo revise.
opening-balance-waits = El saldo inicial aún no está incluido. Falta que lo confirme otro miembro.
opening-has-entries = Los libros ya tienen apuntes. No incluyas ese dinero en el saldo de abajo, para que cuente una sola vez.
opening-dues-kept = { $rate } Esta cuota ya se aplica. Deja su importe vacío para conservarla.
opening-bank-kept = La cuenta bancaria ya está anotada. Deja su campo vacío para conservarla.
opening-without = Empezar sin estas cifras
opening-entry = Saldo inicial
opening-reason = De la lista de miembros inicial
act-opening-balance = Anotar el saldo inicial, para que otro miembro lo confirme
submit-enter-opening = Anotar en las cuentas
submit-discard-opening = Borrar los borradores
field-balance-day = Fecha del saldo
field-corrected-shares = Aportaciones corregidas
hint-corrected-shares = Una línea como «Jo Ejemplo: 120» sustituye el importe de ese miembro en la tabla. 0 lo quita.
field-corrected-arrears = Atrasos corregidos
table-drafted-accounts = Aportaciones y atrasos
col-drafted-share = Capital social
col-drafted-arrears = Atrasos
problem-no-drafts = No hay cifras iniciales pendientes de anotar.
problem-drafts-wait = Las cifras iniciales esperan a que se unan suficientes miembros y se confirme la tesorería.

# Joining dates
page-joining-dates = Corregir fechas de alta
joining-dates-about = Anota cuándo entró cada miembro en la organización. Estas fechas no dan derecho a voto ni cambian ninguna cuota.
field-joining-dates = Miembros y fechas
hint-joining-dates = Escribe una línea como «Jo Ejemplo: 2019-05-01» por miembro. «Jo Ejemplo:» quita la fecha.
submit-joining-dates = Guardar
fault-joining-date = Una fecha de alta debe estar entre 1900-01-01 y { $today }, pero esta es { $day }.
fault-date-order = { $cell } puede empezar por el día o por el mes. Escríbela como 2019-05-31.

# The checklist
first-steps = Primeros pasos
first-step-done = Hecho
first-step-members = Reunir a todos
first-step-officers = Cubrir los cargos
first-step-books = Abrir las cuentas
first-step-decision = Tomar una primera decisión
first-status-alone = Aún no se ha invitado a nadie.
first-status-unsent = Quien fundó el grupo aún no ha enviado las invitaciones.
first-status-joined = Se han unido { $joined } de { $count } personas invitadas. Mira quién falta.
first-status-waits = Esto puede empezar cuando se haya unido la mayoría, o el { $day }.
first-status-waits-for-voters = Esto puede empezar cuando se haya unido más de la mitad de los miembros con voto.
first-status-no-officers = El grupo aún no tiene cargos cubiertos.
first-status-reserved = { $count ->
    [one] Un cargo espera
   *[other] { $count } cargos esperan
    } la confirmación de los miembros.
first-status-absent = { $count ->
    [one] Un cargo espera a que se una su titular.
   *[other] { $count } cargos esperan a que se unan sus titulares.
    }
first-status-drafted = La tesorería aún debe revisar las cifras iniciales.
first-status-balance-waits = Otro miembro aún debe confirmar el saldo.
first-status-accounts-wait = Otro miembro aún debe confirmar las aportaciones y los atrasos.
first-status-no-balance = Si el grupo tiene dinero, la tesorería lo anota como primer ingreso.
first-status-decision = Prueba con algo pequeño, para que todos aprendan a votar.
